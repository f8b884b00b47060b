# Addresses (RFC 3986).

require "cgi"

module URI
  class Error < StandardError; end
  class InvalidURIError < Error; end
  class BadURIError < Error; end
  PORTS = { "http" => 80, "https" => 443 }

  class Generic
    attr_accessor :scheme, :userinfo, :host, :path, :query, :fragment
    attr_writer :port

    def initialize(*parts) = (@scheme, @userinfo, @host, @port, @path, @query, @fragment = parts)
    def port = @port&.to_i || PORTS[scheme]
    def user = userinfo&.split(":")&.first
    def password = userinfo&.split(":", 2)&.[](1)
    def request_uri = "#{path.empty? ? "/" : path}#{"?#{query}" if query}"
    def ==(other) = other.is_a?(Generic) && to_s == other.to_s
    def inspect = "#<#{self.class} #{self}>"
    alias hostname host

    def to_s
      place = host && "//#{"#{userinfo}@" if userinfo}#{host}#{":#{port}" if port != PORTS[scheme]}"
      "#{"#{scheme}:" if scheme}#{place}#{path}#{"?#{query}" if query}#{"#" + fragment if fragment}"
    end

    def merge(given)
      other = URI(given)
      return other if other.scheme
      raise BadURIError, "both URI are relative" unless scheme
      return URI("#{scheme}:#{other}") if other.host
      made = dup
      made.query = other.query if other.query || !other.path.empty?
      made.fragment = other.fragment
      made.path = __resolved(other.path.start_with?("/") ? other.path : "#{path.sub(%r{/?[^/]*\z}, "")}/#{other.path}") unless other.path.empty?
      made
    end
    alias + merge

    def __resolved(whole)
      parts = whole.split("/", -1).drop(1)
      parts << "" if %w[. ..].include?(parts.last)
      "/" + parts.each_with_object([]) { |part, kept| part == ".." ? kept.pop : part == "." || kept << part }.join("/")
    end
  end

  class HTTP < Generic; end
  class HTTPS < HTTP; end

  def self.parse(text)
    parts = %r{\A(?:([a-z][\w+.-]*):)?(?://(?:([^/?#@]*)@)?([^/?#:]*)(?::(\d+))?)?([^?#]*)(?:\?([^#]*))?(?:#(.*))?\z}i.match(text)&.captures
    raise InvalidURIError, "bad URI(is not URI?): #{text.inspect}" if parts.nil? || text[/\A[^?]*/].match?(/[^!-~]|[<>"{}|\\^`]/)
    { "http" => HTTP, "https" => HTTPS }.fetch(parts[0], Generic).new(*parts)
  end

  def self.join(base, *others) = others.inject(URI(base), :merge)
  def self.encode_www_form_component(text) = CGI.escape(text.to_s)
  def self.decode_www_form_component(text) = CGI.unescape(text)
  def self.encode_www_form(pairs) = pairs.map { |pair| pair.map { |part| CGI.escape(part.to_s) }.join("=") }.join("&")
  def self.decode_www_form(text) = text.split("&").map { |pair| pair.partition("=").values_at(0, 2).map { |part| CGI.unescape(part) } }
end

module Kernel
  def URI(given)
    return given if given.is_a?(URI::Generic)
    given.is_a?(String) ? URI.parse(given) : raise(ArgumentError, "bad argument (expected URI object or URI string)")
  end
end
