# JSON.

module JSON
  class JSONError < StandardError; end
  class ParserError < JSONError; end
  class GeneratorError < JSONError; end
  ESCAPES = { "\"" => "\"", "\\" => "\\", "\n" => "n", "\t" => "t", "\r" => "r", "\b" => "b", "\f" => "f" }
  WORDS = { "true" => true, "false" => false, "null" => nil }

  class << self
    def generate(value) = __text(value, nil)
    def pretty_generate(value) = __text(value, "\n")
    alias dump generate

    def parse(text, symbolize_names: false)
      raise TypeError, "no implicit conversion of #{text.nil? ? "nil" : text.class} into String" unless text.is_a?(String)
      tokens = text.dup.force_encoding("UTF-8").scan(/"(?:[^"\\]|\\.)*"|[-+.\w]+|\S/).reverse
      catch(:wrong) do
        value = __value(tokens, symbolize_names)
        return value if tokens.empty?
      end
      raise ParserError, "unexpected token at '#{text}'"
    end

    def __value(tokens, symbols)
      case (token = tokens.pop)
      when "[" then __items(tokens, "]") { __value(tokens, symbols) }
      when "{"
        pairs = __items(tokens, "}") do
          key = __value(tokens, symbols)
          throw :wrong unless key.is_a?(String) && tokens.pop == ":"
          [symbols ? key.to_sym : key, __value(tokens, symbols)]
        end
        pairs.to_h
      when /\A"./m then token[1...-1].gsub(/\\(?:u(\h{4})|(.))/) { $1 ? $1.hex.chr("UTF-8") : ESCAPES.key($2) || $2 }
      when /\A-?(0|[1-9]\d*)(\.\d+)?(e[-+]?\d+)?\z/i then $2 || $3 ? token.to_f : token.to_i
      else WORDS.fetch(token) { throw :wrong }
      end
    end

    def __items(tokens, closing)
      return (tokens.pop; []) if tokens.last == closing
      items = [yield]
      while (sign = tokens.pop) == "," do items << yield end
      sign == closing ? items : throw(:wrong)
    end

    # `line`: what begins a line at this depth, if it is to be pretty.
    def __text(value, line)
      inner = line && "#{line}  "
      case value
      when Hash
        pairs = value.map { |key, own| "#{__quoted(key.to_s)}:#{" " if line}#{__text(own, inner)}" }
        pairs.empty? ? "{#{line if RUBY_VERSION < "3.4"}}" : "{#{inner}#{pairs.join(",#{inner}")}#{line}}"
      when Array then value.empty? && !(line && RUBY_VERSION < "3.4") ? "[]" : "[#{value.empty? ? "\n" : inner}#{value.map { |own| __text(own, inner) }.join(",#{inner}")}#{line}]"
      when String then __quoted(value)
      when nil then "null"
      when Float then value.finite? ? value.to_s : raise(GeneratorError, "#{value} not allowed in JSON")
      when Integer, true, false then value.to_s
      else value.to_json
      end
    end

    def __quoted(text) = "\"#{text.gsub(/["\\\x00-\x1f]/) { |sign| "\\#{ESCAPES[sign] || "u%04x" % sign.ord}" }}\""
  end
end

class Object
  def to_json(*) = JSON.__quoted(to_s)
end

[Hash, Array, Numeric, NilClass, TrueClass, FalseClass].each { |kind| kind.define_method(:to_json) { |*| JSON.generate(self) } }
