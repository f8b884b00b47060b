# Sets.

class Set
  include Enumerable
  def self.[](*items) = new(items)
  def initialize(items = nil) = @items = (items || []).to_h { |item| [item, true] }
  def add(item) = (@items[item] = true; self)
  def add?(item) = include?(item) ? nil : add(item)
  def delete(item) = (@items.delete(item); self)
  def include?(item) = @items.key?(item)
  def each(&block) = (@items.keys.each(&block); self)
  def size = @items.size
  def empty? = size == 0
  def |(other) = Set.new(to_a + other.to_a)
  def &(other) = Set.new(other.select { |item| include?(item) })
  def -(other) = Set.new(to_a - other.to_a)
  def ==(other) = other.is_a?(Set) && size == other.size && all? { |item| other.include?(item) }
  def dup = Set.new(self)
  def inspect = "#<Set: {#{map(&:inspect).join(", ")}}>"
  alias << add
  alias length size
  alias to_s inspect
end
