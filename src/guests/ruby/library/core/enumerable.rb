# All that follows from `each`.

module Enumerable
  def to_a = [].tap { |all| each { |item| all << item } }
  def to_h(&block) = {}.tap { |all| (block ? map(&block) : self).each { |key, value| all[key] = value } }
  def to_set = (require "set"; Set.new(self))

  def map
    return to_enum(:map) unless block_given?
    all = []
    each { |item| all << yield(item) }
    all
  end

  def select
    return to_enum(:select) unless block_given?
    all = []
    each { |item| all << item if yield(item) }
    all
  end

  def each_with_index
    return to_enum(:each_with_index) unless block_given?
    i = -1
    each { |item| yield item, i += 1 }
    self
  end

  def inject(*args, &block)
    unless block
      sign = args.pop
      block = proc { |sum, item| sum.__send__(sign, item) }
    end
    each { |item| args = [args.empty? ? item : block.call(args[0], item)] }
    args[0]
  end

  def first(count = nil)
    return take(count) if count
    each { |item| return item }
    nil
  end

  def take(count)
    all = []
    each { |item| break if (all << item).size >= count } if count > 0
    all
  end

  def find
    each { |item| return item if yield(item) }
    nil
  end

  def find_index(*value)
    each_with_index { |item, i| return i if value.empty? ? yield(item) : item == value[0] }
    nil
  end

  def any?(*pattern)
    each { |item| return true if !pattern.empty? ? pattern[0] === item : block_given? ? yield(item) : item }
    false
  end

  def all?(*pattern) = !any? { |item| !(!pattern.empty? ? pattern[0] === item : block_given? ? yield(item) : item) }
  def none?(*pattern, &block) = !any?(*pattern, &block)
  def include?(value) = any? { |item| item == value }
  def count(*value, &block) = (!value.empty? ? to_a.select { |item| item == value[0] } : block ? to_a.select(&block) : to_a).size
  def reject = to_a.select { |item| !yield(item) }
  def grep(pattern) = to_a.select { |item| pattern === item }
  def partition(&block) = [to_a.select(&block), to_a.reject(&block)]
  def flat_map(&block) = map(&block).flatten(1)
  def filter_map(&block) = map(&block).select { |item| item }
  def each_with_object(memo) = (each { |item| yield item, memo }; memo)
  def reverse_each(&block) = to_a.reverse.each(&block)
  def sum(start = 0) = inject(start) { |sum, item| sum + (block_given? ? yield(item) : item) }
  def drop(count) = to_a[count..] || []
  def take_while = [].tap { |all| each { |item| yield(item) ? all << item : break } }
  def drop_while(&block) = drop(take_while(&block).size)
  def group_by = each_with_object({}) { |item, all| (all[yield(item)] ||= []) << item }
  def tally = group_by { |item| item }.transform_values(&:size)
  def uniq = group_by { |item| block_given? ? yield(item) : item }.values.map(&:first)
  def zip(*others) = each_with_index.map { |item, i| [item, *others.map { |other| other.to_a[i] }] }
  def sort_by = map { |item| [yield(item), item] }.sort { |a, b| a[0] <=> b[0] }.map(&:last)
  def min(count = nil, &block) = sort(&block).first(count)
  def max(count = nil, &block) = sort(&block).reverse.first(count)
  def minmax = [min, max]
  def min_by(&block) = sort_by(&block).first
  def max_by(&block) = to_a.reverse.sort_by(&block).last
  def each_slice(size, &block) = to_a.then { |all| (0...all.size).step(size).map { |i| all[i, size] } }.each(&block)
  def each_cons(size, &block) = to_a.then { |all| (0..all.size - size).map { |i| all[i, size] } }.each(&block)

  def sort
    to_a.__sort do |a, b|
      order = block_given? ? yield(a, b) : a <=> b
      order or raise ArgumentError, "comparison of #{a.class} with #{b.nil? || b.is_a?(Numeric) ? b.inspect : b.class} failed"
    end
  end

  alias collect map
  alias filter select
  alias find_all select
  alias detect find
  alias reduce inject
  alias member? include?
  alias entries to_a
end

class Enumerator
  include Enumerable

  class Yielder
    def initialize(block) = @block = block
    def yield(*items) = @block.call(items.size > 1 ? items : items[0])
    def <<(item) = (self.yield(item); self)
  end

  def initialize(&block) = @source = block
  def each(&block) = block ? @source.call(Yielder.new(block)) : self
  def size = count

  def with_index(start = 0)
    return to_enum(:with_index, start) unless block_given?
    start -= 1
    each { |item| yield item, start += 1 }
  end

  def each_with_index(&block) = with_index(&block)
  def with_object(memo, &block) = each_with_object(memo, &block)
end
