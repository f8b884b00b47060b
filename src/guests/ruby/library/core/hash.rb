# Hashes, from the few things that the host does for them; and Struct.

class Hash
  include Enumerable

  def self.[](pairs) = pairs.to_h
  def initialize(value = nil, &block) = (@__default = value; @__block = block)
  def default(*key) = @__block && !key.empty? ? @__block.call(self, key[0]) : @__default
  def default=(value)
    @__default = value
  end

  def fetch(key, *default)
    return self[key] if key?(key)
    return yield(key) if block_given?
    default.empty? ? raise(KeyError, "key not found: #{key.inspect}") : default[0]
  end

  def each(&block) = block ? (to_a.each(&block); self) : to_enum
  def each_key(&block) = keys.each(&block)
  def each_value(&block) = values.each(&block)
  def keys = to_a.map { |pair| pair[0] }
  def values = to_a.map { |pair| pair[1] }
  def values_at(*keys) = keys.map { |key| self[key] }
  def value?(value) = values.include?(value)
  def key(value) = find { |_, own| own == value }&.first
  def empty? = size == 0
  def dig(key, *more) = more.empty? ? self[key] : self[key]&.dig(*more)
  def select = to_a.select { |key, value| yield key, value }.to_h
  def reject = select { |key, value| !yield(key, value) }
  def slice(*keys) = keys.select { |key| key?(key) }.to_h { |key| [key, self[key]] }
  def except(*keys) = reject { |key, _| keys.include?(key) }
  def compact = reject { |_, value| value.nil? }
  def invert = to_a.to_h(&:reverse)
  def transform_values = to_a.to_h { |key, value| [key, yield(value)] }
  def transform_keys = to_a.to_h { |key, value| [yield(key), value] }
  def replace(other) = other.to_a.then { |pairs| clear.merge!(pairs) }
  def delete_if(&block) = replace(reject(&block))
  def merge(*others, &block) = dup.merge!(*others, &block)
  def ==(other) = other.is_a?(Hash) && size == other.size && all? { |key, value| other.key?(key) && other[key] == value }
  def to_hash = self

  def merge!(*others)
    others.each do |other|
      other.each { |key, value| self[key] = block_given? && key?(key) ? yield(key, self[key], value) : value }
    end
    self
  end

  def inspect
    pairs = map do |key, value|
      next "#{key.inspect}=>#{value.inspect}" if RUBY_VERSION < "3.4"
      key.is_a?(Symbol) ? "#{key.inspect[1..]}: #{value.inspect}" : "#{key.inspect} => #{value.inspect}"
    end
    "{#{pairs.join(", ")}}"
  end

  alias to_s inspect
  alias each_pair each
  alias filter select
  alias has_value? value?
  alias update merge!
end

class Struct
  include Enumerable

  def self.new(*names, keyword_init: false, &block)
    made = Class.new(self) { attr_accessor(*names) }
    made.define_singleton_method(:members) { names }
    made.define_singleton_method(:new) { |*args| allocate.tap { |own| own.__send__(:initialize, *args) } }
    made.define_method(:__by_keywords) { keyword_init }
    made.class_eval(&block) if block
    made
  end

  def initialize(*values)
    values = (values[0] || {}).values_at(*members) if __by_keywords
    raise ArgumentError, "struct size differs" if values.size > members.size
    members.zip(values).each { |name, value| self[name] = value }
  end

  def members = self.class.members
  def [](name) = __send__(name.is_a?(Integer) ? members[name] : name)
  def []=(name, value)
    __send__("#{name}=", value)
  end

  def each(&block) = members.map { |name| self[name] }.each(&block)
  def to_h = members.zip(to_a).to_h
  def ==(other) = other.class == self.class && other.to_a == to_a
  def hash = to_a.hash
  def inspect = "#<struct #{self.class.name&.+(" ")}#{to_h.map { |name, value| "#{name}=#{value.inspect}" }.join(", ")}>"
  alias to_s inspect
end
