# Ranges.

class Range
  include Enumerable
  attr_reader :begin, :end

  def self.new(from, to, excludes = false) = __range(from, to, excludes)
  def exclude_end? = @excludes
  def first(count = nil) = count ? take(count) : @begin
  def last(count = nil) = count ? to_a.last(count) : @end
  def size = [@end - @begin + (@excludes ? 0 : 1), 0].max
  def ==(other) = other.is_a?(Range) && to_s == other.to_s
  def hash = to_s.hash
  def to_s = "#{@begin}#{@excludes ? "..." : ".."}#{@end}"
  def inspect = "#{@begin&.inspect}#{@excludes ? "..." : ".."}#{@end&.inspect}"

  def cover?(value)
    low = @begin.nil? ? -1 : @begin <=> value
    high = @end.nil? ? -1 : value <=> @end
    !low.nil? && !high.nil? && low <= 0 && high <= (@excludes ? -1 : 0)
  end
  alias include? cover?
  alias member? cover?
  alias === cover?

  def to_a
    [].__reserve(size) if @begin.is_a?(Integer) && @end.is_a?(Integer)
    super
  end

  def each
    return to_enum unless block_given?
    raise TypeError, "can't iterate from #{@begin.class}" unless @begin.respond_to?(:succ)
    item = @begin
    while @end.nil? || (item.is_a?(String) && item.size != @end.size ? item.size < @end.size : @excludes ? item < @end : item <= @end)
      yield item
      item = item.succ
    end
    self
  end

  def step(by)
    return to_enum(:step, by) unless block_given?
    @begin.step(@end, by) { |item| yield item unless @excludes && item == @end }
  end
end
