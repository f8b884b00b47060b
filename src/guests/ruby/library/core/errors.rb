# Exceptions, and how they are raised.

class Exception
  attr_accessor :cause
  def self.exception(*args) = new(*args)
  def initialize(message = nil) = @__message = message
  def exception(message = nil) = message ? dup.tap { |made| made.instance_variable_set(:@__message, message) } : self
  def to_s = (@__message || self.class.name).to_s
  def message = to_s
  def backtrace = @__backtrace
  def set_backtrace(lines) = @__backtrace = lines
  def inspect = "#<#{self.class}: #{message}>"

  def full_message
    place, *others = backtrace
    first, more = message.split("\n", 2)
    lines = ["#{place || $0}: #{first} (#{self.class})", *more, *others.first(30).map { |line| "\tfrom #{line}" }]
    lines.join("\n")
  end
end

class ScriptError < Exception; end
class LoadError < ScriptError; end
class SyntaxError < ScriptError; end
class NotImplementedError < ScriptError; end
class SystemStackError < Exception; end
class StandardError < Exception; end
class ArgumentError < StandardError; end
class UncaughtThrowError < ArgumentError; end
class IndexError < StandardError; end
class KeyError < IndexError; end
class StopIteration < IndexError; end
class IOError < StandardError; end
class EOFError < IOError; end
class LocalJumpError < StandardError; end
class RangeError < StandardError; end
class FloatDomainError < RangeError; end
class RegexpError < StandardError; end
class RuntimeError < StandardError; end
class FrozenError < RuntimeError; end
class SocketError < StandardError; end
class SystemCallError < StandardError; end
class TypeError < StandardError; end
class ZeroDivisionError < StandardError; end

class NameError < StandardError
  attr_reader :name
  def initialize(message = nil, name = nil) = (super(message); @name = name)
end

class NoMethodError < NameError; end

class SystemExit < Exception
  attr_reader :status
  def initialize(status = 0, message = "exit") = (super(message); @status = status)
  def success? = status == 0
end

class SignalException < Exception
  def signm = message
end

class Interrupt < SignalException; end

module Errno
  def self.__named(name) = __constant(name)&.first || const_set(name, Class.new(SystemCallError))
end

module Kernel
  private

  def raise(error = $! || RuntimeError.new("unhandled exception"), *args)
    error = RuntimeError.new(error) if error.is_a?(String)
    __raise(TypeError.new("exception class/object expected")) unless error.respond_to?(:exception)
    made = error.exception(*args.first(1))
    made.cause ||= $! unless made.equal?($!) || $!.nil?
    __raise(made)
  end
  alias fail raise

  # A system call has failed; without a name it was the search for a host.
  def __failed(name, text)
    raise name ? Errno.__named(name).new(text) : SocketError.new("getaddrinfo: Name or service not known")
  end
end
