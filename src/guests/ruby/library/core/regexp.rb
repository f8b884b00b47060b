# Regular expressions and their matches. Places that begin with __ are the host's, not those of characters.

class Regexp
  IGNORECASE = 1
  attr_reader :source

  def self.new(source, ignores_case = nil) = source.is_a?(Regexp) ? source : __regexp(source, ignores_case ? "i" : "")
  def self.escape(text) = text.gsub(/[.*?+^$|\\(){}\[\]\- ]/) { |sign| "\\#{sign}" }.gsub(/\n/) { "\\n" }
  def self.union(*parts) = new(parts.flatten.map { |part| part.is_a?(String) ? escape(part) : part.to_s }.join("|"))
  def match(text) = __publish(text && __exec(text.is_a?(Symbol) ? text.to_s : text))
  def match?(text) = !text.nil? && !__exec(text.is_a?(Symbol) ? text.to_s : text).nil?
  def =~(text) = match(text)&.pre_match&.size
  def ===(text) = (text.is_a?(String) || text.is_a?(Symbol)) && !match(text).nil?
  def ==(other) = other.is_a?(Regexp) && inspect == other.inspect
  def inspect = "/#{source}/#{@__options}"
  def to_s = "(?#{@__options}-#{"mix".delete(@__options)}:#{source})"

  # Each match, with the text between it and the one before; answers what is behind the last.
  def __each(text)
    done = from = 0
    while (found = __exec(text, from))
      yield found, text.__cut(done, found.__from)
      done = found.__to
      from = done == found.__from ? done + 1 : done
    end
    text.__cut(done)
  end
end

class MatchData
  attr_reader :string, :to_a, :named_captures, :__from, :__to
  def captures = @to_a.drop(1)
  def names = @named_captures.keys
  def to_s = @to_a[0]
  def pre_match = @string.__cut(0, @__from)
  def post_match = @string.__cut(@__to)
  def inspect = "#<MatchData #{[to_s.inspect, *captures.each_with_index.map { |text, i| "#{names[i] || i + 1}:#{text.inspect}" }].join(" ")}>"

  def [](group)
    return @to_a[group] unless group.is_a?(String) || group.is_a?(Symbol)
    @named_captures.fetch(group.to_s) { raise IndexError, "undefined group name reference: #{group}" }
  end
end
