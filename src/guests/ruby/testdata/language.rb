# The language: calls, blocks, classes, exceptions.
def greet(name, greeting = "Hello", *rest, loud: false, **more, &block)
  text = "#{greeting}, #{name}#{"!" if loud}"
  block ? block.call(text) : [text, rest, more]
end
p greet("a"), greet("a", "Hi", 1, 2, loud: true, x: 1), greet("b") { |text| text.upcase }
a, (b, c), *d = 1, [2, 3], 4, 5
a, b = b, a
first, = d
p [a, b, c, d, first]
x = if a > 5 then :big elsif a > 1 then :middle else :small end
p x, (a.zero? ? "zero" : "more"), defined?(x), defined?(nope), defined?(puts), defined?(@a)
counts = Hash.new(0)
%w[a b a].each { |word| counts[word] += 1 }
lists = Hash.new { |hash, key| hash[key] = [] }
lists[:k] << 1 << 2
p counts, lists, { "a": 1, b: { c: nil }, 2 => 3.0 }
i = 0
begin i += 1 end while i < 0
until i > 4
  i += 1
  next if i.odd?
  print i, " "
end
for n in 1..3 do print n end
puts n
p [1, 2, 3].each { |own| break own * 10 if own > 1 }
def early = [1, 2].each { |own| return own }
p early, [[1, [2, 3]]].map { |one, (two, three)| one + two + three }, [1, 2].map { _1 * 2 }
add = ->(one, two = 2) { return one + two }
p add.(1), add[1, 5], add.arity, proc { |one, two| [one, two] }.call([1, 2]), nil&.size
[5, "text", 2.5, nil, :sym, [1]].each do |value|
  puts case value
       when 1..3 then "small"
       when Integer, Float then "number"
       when /^t(e)/ then "has #{$1}"
       when nil then "nothing"
       else value.inspect
       end
end
puts <<~ONE, <<-'TWO'.strip
  sum #{1 +
    2}
    deeper
ONE
  raw #{x}\n
  TWO
total = [1, 2, 3]
  .map { |own| own * 2 } # twice
  .select(&:positive?)
  .inject :+
puts total, -2**2, 7 / -2, 7 % -2, 2**70, 1_000.0 / 3, 1e20, 0.00001, 0xff, 10.divmod(3).inspect

module Walks
  LEGS = 4
  def walk = "#{name} walks on #{LEGS}"
  def self.included(base) = base.extend(Counting)

  module Counting
    def count = @count ||= 0
  end
end

class Animal
  include Comparable
  attr_reader :name
  attr_accessor :age
  @@made = 0

  def initialize(name, age: 1)
    @name, @age = name, age
    @@made += 1
  end

  def <=>(other) = age <=> other.age
  def to_s = "#{self.class.name.downcase} #{name}"
  def speak(times = 1) = "..." * times

  class << self
    def made = @@made
  end

  private

  def secret = 1
end

class Dog < Animal
  include Walks
  def speak(times = 2) = "Woof#{super}"
  def method_missing(name, *args) = name.to_s.start_with?("can_") ? args : super
end
rex = Dog.new("Rex", age: 3)
rex.age += 1
puts rex, rex.speak, rex.walk, Dog.count, rex > Animal.new("Tom"), Animal.made, rex.can_sit(1).inspect
p Dog.ancestors.first(4), rex.respond_to?(:secret), rex.send(:secret), rex.is_a?(Walks), rex.instance_variables.sort
Point = Struct.new(:x, :y) { def length = Math.sqrt(x * x + y * y) }
p Point.new(3, 4), Point.new(3, 4).length, { Point.new(1, 2) => 1 }[Point.new(1, 2)]

class Busy < StandardError
  def initialize(message = "too busy") = super
end
tries = 0
begin
  tries += 1
  raise Busy if tries < 3
  puts "after #{tries}"
rescue Busy => error
  puts error.message
  retry
else
  puts "well"
ensure
  puts "done"
end
[
  -> { 1 / 0 }, -> { nil + 1 }, -> { nope }, -> { Nope }, -> { "a" + 1 }, -> { 1 + "a" }, -> { 1 + nil }, -> { greet },
  -> { Integer("x") }, -> { {}.fetch(:k) }, -> { [1].freeze << 2 }, -> { "a".freeze << "b" }, -> { raise "plain" },
  -> { Animal.new("a", size: 1) }, -> { [1, "a"].sort }, -> { File.read("/nosuch") }, -> { require "nosuch" }, -> { throw :x }
].each do |work|
  work.call
rescue StandardError, LoadError => error
  puts "#{error.class}: #{error.message.lines.first.chomp}"
end
p (Integer("x") rescue -1), catch(:found) { 10.times { |own| throw :found, own if own == 3 } }
def deep(n) = n == 0 ? 0 : 1 + deep(n - 1)
p deep(3000)
at_exit { puts "bye" }
