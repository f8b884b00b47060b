# Texts, from the few things that the host does for them.

class Encoding
  attr_reader :name
  def initialize(name) = @name = name
  def to_s = name
  def inspect = "#<Encoding:#{name}>"
  UTF_8 = new("UTF-8")
  BINARY = ASCII_8BIT = new("ASCII-8BIT")
end

class String
  include Comparable

  def initialize(text = "") = replace(text)
  def to_s = self
  def +@ = frozen? ? dup : self
  def -@ = dup.freeze
  def empty? = self == ""
  def b = __copy.__recode(true)
  def encoding = __binary? ? Encoding::BINARY : Encoding::UTF_8
  def force_encoding(name) = __recode(name.to_s.match?(/8BIT|BINARY/i))
  def encode(name = "UTF-8") = name.to_s.upcase == "UTF-8" ? dup : __not_simulated("the encoding #{name}")
  def strip = lstrip.rstrip
  def chop = self[0...-1]
  def chomp(tail = nil) = tail ? delete_suffix(tail) : delete_suffix("\n").delete_suffix("\r")
  def delete_prefix(head) = __starts(head) ? self[head.size..] : dup
  def delete_suffix(tail) = end_with?(tail) ? __slice(0, size - tail.size) : dup
  def start_with?(*heads) = heads.any? { |head| head.is_a?(Regexp) ? index(head) == 0 : __starts(head) }
  def capitalize = __slice(0, 1).upcase + __slice(1, size).downcase
  def swapcase = chars.map { |sign| sign == sign.upcase ? sign.downcase : sign.upcase }.join
  def casecmp?(other) = downcase == other.downcase
  def lines(chomp: false) = __split("\n").then { |all| all[0...-1].map { |line| chomp ? line.chomp : line + "\n" } + all.last(1).reject(&:empty?) }
  def each_line(&block) = lines.each(&block)
  def each_char(&block) = chars.each(&block)
  def hex = to_i(16)
  def ljust(width, fill = " ") = self + __filling(width - size, fill)
  def rjust(width, fill = " ") = __filling(width - size, fill) + self
  def center(width, fill = " ") = (__filling((width - size) / 2, fill) + self).ljust(width, fill)
  def __filling(count, fill) = count > 0 ? (fill * count).__slice(0, count) : ""
  def prepend(head) = replace(head + self)
  def insert(at, text) = (at += size + 1 if at < 0; replace(self[0, at] + text + self[at..]))
  def clear = replace("")
  def %(args) = format(self, *(args.is_a?(Array) ? args : [args]))
  def =~(pattern) = pattern =~ self
  def match(pattern) = Regexp.new(pattern).match(self)
  def match?(pattern) = Regexp.new(pattern).match?(self)
  def index(part, from = 0) = part.is_a?(Regexp) ? part.__exec(self, from)&.pre_match&.size : __index(part, from)
  def rindex(part) = __index(part, 0, true)
  def count(set) = size - delete(set).size
  def delete(set) = tr(set, "")
  def squeeze(set = nil) = chars.each_with_object(+"") { |sign, text| text << sign unless text.end_with?(sign) && (set.nil? || set.include?(sign)) }
  def partition(part) = (found = __pattern(part).__exec(self)) ? [found.pre_match, found[0], found.post_match] : [dup, "", ""]
  def rpartition(part) = (at = rindex(part)) ? [self[0, at], part, self[at + part.size..]] : ["", "", dup]
  def __pattern(part) = part.is_a?(Regexp) ? part : Regexp.new(Regexp.escape(part))

  def [](from, *count)
    return from.match(self)&.[](count[0] || 0) if from.is_a?(Regexp)
    return include?(from) ? from.dup : nil if from.is_a?(String)
    span = __span(size, from, *count)
    span && !(from == size && count.empty?) ? __slice(*span) : nil
  end

  def []=(*place, text)
    return replace(sub(place[0]) { text }) if place[0].is_a?(String) || place[0].is_a?(Regexp)
    from, count = __span(size, *place) || raise(IndexError, "index #{place[0]} out of string")
    replace(__slice(0, from) + text + __slice(from + count, size))
  end

  def succ
    return "" if empty?
    carried = { "z" => "a", "Z" => "A", "9" => "0" }[self[-1]]
    return chop + (self[-1].ord + 1).chr("UTF-8") unless carried
    (self[-2]&.match?(/\w/) ? chop.succ : chop + (carried == "0" ? "1" : carried)) + carried
  end

  def tr(from, to)
    is_but = from.size > 1 && from.__starts("^")
    from, to = [is_but ? from[1..] : from, to].map { |set| set.__spread }
    chars.map do |sign|
      at = from.index(sign)
      at.nil? != is_but ? sign : (at && to[at]) || to[-1]
    end.join
  end

  def __spread
    text = +""
    rest = /.-./m.__each(self) { |found, before| text << before << (found[0][0].ord..found[0][2].ord).map { |code| code.chr("UTF-8") }.join }
    text << rest
  end

  def split(sign = " ", limit = 0)
    return lstrip.split(/\s+/, limit) if sign == " "
    return [] if empty?
    return chars if sign == "" && limit == 0
    parts = sign.is_a?(String) && limit <= 0 ? __split(sign) : __parts(__pattern(sign), limit)
    parts.pop while limit == 0 && parts[-1] == ""
    parts
  end

  def __parts(pattern, limit)
    parts = []
    return [dup] if limit == 1
    rest = pattern.__each(self) do |found, before|
      parts.push(before, *found.captures.compact) unless before.empty? && found[0].empty?
      break found.post_match if parts.size == limit - 1
    end
    parts << rest
  end

  def scan(pattern)
    all = []
    __pattern(pattern).__each(self) do |found, _|
      item = found.to_a.size > 1 ? found.captures : found[0]
      block_given? ? (__publish(found); yield item) : all << item
    end
    block_given? ? self : all
  end

  def sub(pattern, instead = nil, &block)
    found = __publish(__pattern(pattern).__exec(self))
    found ? found.pre_match + __instead(found, instead, block) + found.post_match : dup
  end

  def gsub(pattern, instead = nil, &block)
    text = __slice(0, 0)
    rest = __pattern(pattern).__each(self) { |found, before| text << before << __instead(__publish(found), instead, block) }
    text << rest
  end

  def __instead(found, instead, block)
    return (instead || block)[found[0]].to_s unless instead.is_a?(String)
    return instead unless instead.include?("\\")
    text = +""
    rest = /\\(?:(\d)|k<(\w+)>|\\)/.__each(instead) { |own, before| text << before << (own[1] ? found[own[1].to_i] : own[2] ? found[own[2]] : "\\").to_s }
    text << rest
  end

  [:sub, :gsub, :strip, :chomp, :upcase, :downcase, :capitalize, :reverse, :tr, :delete, :squeeze].each do |name|
    define_method("#{name}!") { |*args, &block| (made = __send__(name, *args, &block)) == self && name != :reverse ? nil : replace(made) }
  end

  alias to_str to_s
  alias slice []
  alias next succ
end
