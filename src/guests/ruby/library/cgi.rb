# The escapes of CGI, which the other libraries use too.

class CGI
  ENTITIES = { "&" => "&amp;", "<" => "&lt;", ">" => "&gt;", "\"" => "&quot;", "'" => "&#39;" }
  def self.escapeHTML(text) = text.gsub(/[&<>"']/, ENTITIES)
  def self.escape(text) = text.b.gsub(/[^\w.~* -]/) { |byte| "%%%02X" % byte.ord }.tr(" ", "+")
  def self.unescape(text) = __unpercent(text.tr("+", " "))
  def self.__unpercent(text) = text.b.gsub(/%(\h\h)/) { $1.hex.chr }.force_encoding("UTF-8")
end
