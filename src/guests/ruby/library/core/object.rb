# What all objects, modules, symbols and blocks can do, as far as it can be said in Ruby.

class BasicObject
  def initialize; end

  def instance_eval(text = nil, &block)
    block ? instance_exec(self, &block) : __not_simulated("instance_eval with a string")
  end

  def method_missing(name, *)
    how = $__missing
    $__missing = nil
    quoted = RUBY_VERSION >= "3.4" ? "'#{name}'" : "`#{name}'"
    case how&.to_s
    when "variable" then raise NameError.new("undefined local variable or method #{quoted} for #{__described}", name)
    when "private", "protected" then raise NoMethodError.new("#{how} method #{quoted} called for #{__described}", name)
    when "super" then raise NoMethodError.new("super: no superclass method #{quoted} for #{__described}", name)
    else raise NoMethodError.new("undefined method #{quoted} for #{__described}", name)
    end
  end
  private :method_missing
end

class Module
  def include(*modules)
    modules.reverse.each { |own| __include(own); own.included(self) }
    self
  end

  def included(_) = nil
  def extended(_) = nil
  def inherited(_) = nil
  def to_s = name || "#<Class:#{__address}>"
  def inspect = to_s
  def include?(other) = other != self && ancestors.include?(other)
  def <=(other) = ancestors.include?(other) || (other.ancestors.include?(self) ? false : nil)
  def <(other) = self != other && self <= other
  def const_defined?(name) = !!__constant(name)
  def const_get(name) = (__constant(name) or raise NameError, "uninitialized constant #{name}")[0]
  def private_constant(*) = nil
  def private_class_method(*names) = singleton_class.private(*names)
end

module Kernel
  def nil? = false
  def ===(other) = self == other
  def <=>(other) = self == other ? 0 : nil
  def !~(other) = !(self =~ other)
  def itself = self
  def then = yield(self)
  def tap = (yield self; self)
  def instance_of?(other) = self.class == other
  def instance_variable_defined?(name) = instance_variables.include?(name.to_sym)
  def respond_to?(name, all = false) = (all ? !!__visibility(name) : __visibility(name) == :public) || respond_to_missing?(name.to_sym, all)
  def respond_to_missing?(*) = false
  def define_singleton_method(name, &block) = singleton_class.define_method(name, &block)
  def to_enum(name = :each, *args) = Enumerator.new { |out| __send__(name, *args) { |*own| out.yield(*own) } }
  def dup = __copy.tap { |made| made.__send__(:initialize_copy, self) }
  def clone = frozen? ? dup.freeze : dup
  def initialize_copy(_) = nil
  def to_s = "#<#{self.class}:#{__address}>"
  alias enum_for to_enum
  alias send __send__

  def public_send(name, *args, &block)
    return __send__(name, *args, &block) unless __visibility(name) == :private
    $__missing = :private
    method_missing(name)
  end

  def method(name)
    own = self
    lambda { |*args, &block| own.__send__(name, *args, &block) }
  end

  def extend(*modules)
    modules.each { |own| singleton_class.__include(own); own.extended(self) }
    self
  end

  def inspect
    fields = instance_variables.map { |name| " #{name}=#{instance_variable_get(name).inspect}" }
    "#<#{self.class}:#{__address}#{fields.join(",")}>"
  end

  def __address = "0x%016x" % (0x7f3a5c000000 + object_id * 5)
  def __frozen = raise(FrozenError, "can't modify frozen #{self.class}: #{inspect}")

  def __described
    return "#{inspect}:#{self.class}" if RUBY_VERSION < "3.3"
    return inspect if nil? || self == true || self == false
    return RUBY_VERSION < "3.4" ? "main:Object" : "main" if equal?(TOPLEVEL_BINDING.receiver)
    is_a?(Module) ? "#{self.class.name.downcase} #{self}" : "an instance of #{self.class}"
  end

  private

  def loop
    yield while true
  rescue StopIteration
    nil
  end

  def catch(tag = Object.new)
    ($__tags ||= []) << (token = [tag])
    __catch(token) { yield tag }
  ensure
    $__tags.pop
  end

  def throw(tag, value = nil)
    token = ($__tags || []).reverse.find { |own| own[0] == tag }
    token ? __throw(token, value) : raise(UncaughtThrowError, "uncaught throw #{tag.inspect}")
  end

  def Array(value) = value.respond_to?(:to_a) ? value.to_a : [value]
  def String(value) = value.to_s
end

def self.to_s = "main"
def self.inspect = "main"
def self.include(*modules) = Object.include(*modules)
def self.private(*) = nil

class Binding
  def eval(text, file = "(eval)") = Kernel.eval(text, self, file)
  def receiver = eval("self")
  def local_variable_get(name) = eval(name.to_s)
  def local_variable_set(name, value) = ($__passed = value; eval("#{name} = $__passed"))
end

class NilClass
  def nil? = true
  def to_s = ""
  def to_a = []
  def to_h = {}
  def to_i = 0
  def to_f = 0.0
  def inspect = "nil"
  def =~(_) = nil
end

class TrueClass
  def to_s = "true"
  def &(other) = !!other
  def |(_) = true
  def ^(other) = !other
  alias inspect to_s
end

class FalseClass
  def to_s = "false"
  def &(_) = false
  def |(other) = !!other
  def ^(other) = !!other
  alias inspect to_s
end

module Comparable
  def __order(other)
    (self <=> other) or raise ArgumentError, "comparison of #{self.class} with #{other.nil? || other.is_a?(Numeric) ? other.inspect : other.class} failed"
  end

  def ==(other) = equal?(other) || (self <=> other) == 0
  def <(other) = __order(other) < 0
  def <=(other) = __order(other) <= 0
  def >(other) = __order(other) > 0
  def >=(other) = __order(other) >= 0
  def between?(low, high) = self >= low && self <= high
  def clamp(low, high) = self < low ? low : self > high ? high : self
end

class Symbol
  include Comparable
  def ==(other) = equal?(other)
  def <=>(other) = other.is_a?(Symbol) ? to_s <=> other.to_s : nil
  def to_sym = self
  def size = to_s.size
  def upcase = to_s.upcase.to_sym
  def downcase = to_s.downcase.to_sym
  def inspect = to_s.match?(%r{\A([@$]*[A-Za-z_]\w*[?!=]?|[-+*/%<=>!~^&|\[\]@]{1,3})\z}) ? ":#{self}" : ":#{to_s.inspect}"
  alias length size

  def to_proc
    name = self
    lambda { |own, *args| own.__send__(name, *args) }
  end
end

class Proc
  def to_proc = self
  def >>(other) = lambda { |*args| other.call(call(*args)) }
end

# There are no threads, so nobody ever has to wait.
class Mutex
  def synchronize = yield
end
