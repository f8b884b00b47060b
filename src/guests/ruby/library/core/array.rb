# Arrays, from the few things that the host does for them.

module Kernel
  # Where an index with a count, or a range, lies in something of that size: [from, count], or nil.
  def __span(size, from, count = 1)
    if from.is_a?(Range)
      last = from.end || -1
      last += size if last < 0
      last -= 1 if from.exclude_end? && from.end
      from = from.begin || 0
      count = [last + 1 - (from < 0 ? from + size : from), 0].max
    end
    raise TypeError, "no implicit conversion #{from.nil? ? "from nil to integer" : "of #{from.class} into Integer"}" unless from.is_a?(Numeric)
    from += size if from < 0
    from < 0 || from > size || count < 0 ? nil : [from.to_i, count]
  end
end

class Array
  include Enumerable

  def initialize(size = 0, value = nil)
    return concat(size) if size.is_a?(Array)
    block_given? ? __reserve(size).times { |i| self << yield(i) } : __splice(0, 0, [value].__repeat(size))
  end

  def __part(*place)
    span = __span(size, *place) or return
    place.size == 1 && !place[0].is_a?(Range) ? self[span[0]] : __slice(*span)
  end

  def []=(*place, value)
    is_one = place.size == 1 && !place[0].is_a?(Range)
    span = is_one && place[0].is_a?(Integer) && place[0] >= 0 ? [place[0], 1] : __span(size, *place)
    raise IndexError, "index #{place[0]} too small for array; minimum: -#{size}" unless span
    __splice(*span, is_one || !value.is_a?(Array) ? [value] : value)
  end

  def fetch(index, *default)
    return self[index] if index < size && index >= -size
    return yield(index) if block_given?
    default.empty? ? raise(IndexError, "index #{index} outside of array bounds: #{-size}...#{size}") : default[0]
  end

  def <=>(other)
    return unless other.is_a?(Array)
    first(other.size).zip(other).each { |a, b| return a <=> b if (a <=> b) != 0 }
    size <=> other.size
  end

  def to_a = self
  def empty? = size == 0
  def last(count = nil) = count ? __slice([size - count, 0].max, count) : self[-1]
  def pop(count = nil) = count ? __splice([size - count, 0].max, count, []) : empty? ? nil : __splice(size - 1, 1, [])[0]
  def shift(count = nil) = count ? __splice(0, count, []) : __splice(0, 1, [])[0]
  def unshift(*items) = insert(0, *items)
  def insert(at, *items) = (__splice(at < 0 ? at + size + 1 : at, 0, items); self)
  def concat(other) = insert(size, *other)
  def replace(other) = (__splice(0, size, other); self)
  def clear = replace([])
  def delete(value) = include?(value) ? (replace(reject { |item| item == value }); value) : nil
  def delete_at(at) = at < size && at >= -size ? __splice(at % size, 1, [])[0] : nil
  def delete_if(&block) = replace(reject(&block))
  def compact = reject(&:nil?)
  def flatten(depth = -1) = each_with_object([]) { |item, all| item.is_a?(Array) && depth != 0 ? all.concat(item.flatten(depth - 1)) : all << item }
  def join(sign = "") = flatten.each_with_index.with_object(+"") { |(item, i), text| (i == 0 ? text : text << sign) << item.to_s }
  def inspect = "[#{map(&:inspect).join(", ")}]"
  def ==(other) = other.is_a?(Array) && size == other.size && each_index.all? { |i| self[i] == other[i] }
  def -(other) = reject { |item| other.include?(item) }
  def &(other) = select { |item| other.include?(item) }.uniq
  def |(other) = (self + other).uniq
  def *(times) = times.is_a?(String) ? join(times) : __repeat(times)
  def each_index(&block) = size.times(&block)
  def values_at(*places) = places.map { |at| self[at] }
  def dig(at, *more) = more.empty? ? self[at] : self[at]&.dig(*more)
  def rotate(count = 1) = empty? ? [] : drop(count % size) + take(count % size)
  def transpose = empty? ? [] : self[0].zip(*drop(1))
  def product(other) = flat_map { |a| other.map { |b| [a, b] } }
  def shuffle = sort_by { rand }
  def sample(count = nil) = count ? shuffle.first(count) : self[rand(size)]
  alias to_s inspect
  alias to_ary to_a
  alias prepend unshift
  alias index find_index

  [:map, :sort, :sort_by, :reverse, :shuffle].each do |name|
    define_method("#{name}!") { |&block| replace(__send__(name, &block)) }
  end

  # These answer nil where nothing has changed.
  [:select, :reject, :compact, :uniq, :flatten].each do |name|
    define_method("#{name}!") { |&block| (made = __send__(name, &block)) == self ? nil : replace(made) }
  end
end
