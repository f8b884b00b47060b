# Numbers, from the arithmetic that the host does.

class Numeric
  include Comparable
  def -@ = self * -1
  def +@ = self
  def abs = self < 0 ? -self : self
  def zero? = self == 0
  def positive? = self > 0
  def negative? = self < 0
  def integer? = is_a?(Integer)
  def div(other) = (self / other).floor
  def fdiv(other) = to_f / other
  def divmod(other) = [div(other), self % other]

  def step(last, by = 1)
    return to_enum(:step, last, by) unless block_given?
    raise ArgumentError, "step can't be 0" if by == 0
    i = -1
    yield self + i * by while last.nil? ? i += 1 : by > 0 ? self + (i += 1) * by <= last : self + (i += 1) * by >= last
    self
  end
end

class Integer
  def times
    return to_enum(:times) unless block_given?
    i = -1
    yield i while (i += 1) < self
    self
  end

  def upto(last, &block) = step(last, 1, &block)
  def downto(last, &block) = step(last, -1, &block)
  def to_i = self
  def succ = self + 1
  def pred = self - 1
  def even? = self % 2 == 0
  def odd? = self % 2 == 1
  def ~ = -self - 1
  def >>(count) = self << -count
  def gcd(other) = other == 0 ? abs : other.gcd(self % other)
  def digits = to_s.chars.reverse.map(&:to_i)
  def floor = self
  def ceil = self
  def round(digits = 0) = digits >= 0 ? self : (10**-digits).then { |unit| (abs + unit / 2) / unit * unit * (self <=> 0) }
  alias next succ
  alias to_int to_i
end

class Float
  INFINITY = 1.0 / 0
  NAN = 0.0 / 0
  def nan? = self != self
  def infinite? = abs == INFINITY ? self <=> 0 : nil
  def finite? = !nan? && !infinite?
  def floor(digits = 0) = digits > 0 ? (self * 10**digits).floor.fdiv(10**digits) : to_i > self ? to_i - 1 : to_i
  def ceil(digits = 0) = -(-self).floor(digits)

  def round(digits = 0)
    return to_i.round(digits) if digits < 0
    return digits > 14 || !finite? ? self : (self * 10**digits).round.fdiv(10**digits) if digits > 0
    (self - to_i).abs >= 0.5 ? to_i + (self <=> 0) : to_i
  end
end

module Math
  PI = 3.141592653589793
  E = 2.718281828459045
  class DomainError < ArgumentError; end

  [:sqrt, :exp, :log, :log2, :log10, :sin, :cos, :tan].each do |name|
    define_singleton_method(name) do |x|
      raise DomainError, "Numerical argument is out of domain - \"#{name}\"" if x < 0 && name.to_s.start_with?("sq", "log")
      x.to_f.__function(name)
    end
  end
end

module Random
  def self.rand(*limit) = Kernel.__send__(:rand, *limit)
end

module Kernel
  private

  def rand(limit = 0)
    part = __random(6).bytes.inject { |sum, byte| sum * 256 + byte }.fdiv(2**48)
    return limit.begin + (limit.end.is_a?(Float) ? part * (limit.end - limit.begin) : rand(limit.size)) if limit.is_a?(Range)
    limit == 0 ? part : (part * limit).floor
  end

  def Integer(value, exception: true)
    return value.to_i if value.is_a?(Numeric) || value&.match?(/\A\s*[-+]?(0|[1-9](_?\d)*)\s*\z/)
    __not_simulated("Integer() with a base other than 10") if value&.match?(/\A0[\dxbo]/)
    return unless exception
    value.nil? ? raise(TypeError, "can't convert nil into Integer") : raise(ArgumentError, "invalid value for Integer(): #{value.inspect}")
  end

  def Float(value)
    return value.to_f if value.is_a?(Numeric) || value&.match?(/\A\s*[-+]?\d*\.?\d+(e[-+]?\d+)?\s*\z/i)
    value.nil? ? raise(TypeError, "can't convert nil into Float") : raise(ArgumentError, "invalid value for Float(): #{value.inspect}")
  end
end
