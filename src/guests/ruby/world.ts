/** The objects of one Ruby process: its classes, how methods and constants are found, and how it complains. */
import { checkEntries, checkItems } from '../../lib/base/index.ts';
import { NotSimulated } from './errors.ts';
import {
  Float,
  Hash,
  isLibraryFile,
  Raised,
  RubyClass,
  RubyObject,
  Text,
  type Frame,
  type Method,
  type Value,
} from './values.ts';

/** What the interpreter itself needs, each with its parent; the library has the rest. */
const CLASSES =
  'Object<BasicObject Module<Object Class<Module NilClass TrueClass FalseClass Numeric Integer<Numeric Float<Numeric ' +
  'String Symbol Array Hash Proc Binding Regexp MatchData Range Exception';
const KEY_DEPTH_MAX = 50;

export class World {
  readonly object: RubyClass;
  readonly globals = new Map<string, Value>();
  readonly stack: Frame[] = [];
  /** An array has no room for that mark. */
  readonly frozenArrays = new Set<Value[]>();
  private readonly classes = new Map<string, RubyClass>();
  private readonly found = new Map<RubyClass, Map<string, Method | undefined>>();
  private lastId = 0;

  constructor() {
    const { classes } = this;
    for (const word of ['BasicObject<', ...CLASSES.split(' ')]) {
      const [name = '', parent = 'Object'] = word.split('<');
      classes.set(name, new RubyClass(undefined as never, name, classes.get(parent)));
    }
    classes.set('Kernel', new RubyClass(this.core('Module'), 'Kernel', undefined, true));
    this.object = this.core('Object');
    this.object.included.push(this.core('Kernel'));
    for (const [name, made] of classes) {
      if (!made.isModule) made.class_ = this.core('Class');
      this.object.constants.set(name, made);
    }
  }

  get frame(): Frame {
    return this.stack.at(-1)!;
  }

  core(name: string): RubyClass {
    return this.classes.get(name) ?? (this.object.constants.get(name) as RubyClass);
  }

  text(text: string, isBinary = false): Text {
    const made = new Text(this.core('String'));
    made.text = text;
    made.isBinary = isBinary;
    return made;
  }

  hash(pairs: Iterable<readonly [Value, Value]> = []): Hash {
    const made = new Hash(this.core('Hash'));
    for (const [key, value] of pairs) this.store(made, key, value);
    return made;
  }

  store(hash: Hash, key: Value, value: Value): void {
    const own = this.keyOf(key);
    const known = hash.entries.get(own);
    checkEntries(hash.entries.size, 40);
    if (known) known[1] = value;
    else if (key instanceof Text && !key.isFrozen)
      hash.entries.set(own, [
        Object.assign(this.text(key.text, key.isBinary), { isFrozen: true }),
        value,
      ]);
    else hash.entries.set(own, [key, value]);
  }

  /**
   * Equal for what is `eql?`. Knowingly different: objects with a `hash` of their own are equal
   * if their fields are.
   */
  keyOf(key: Value, depth = 0): string | number {
    if (typeof key === 'number') return key;
    if (typeof key === 'string') return `:${key}`;
    if (key instanceof Text) return `"${key.text}`;
    if (key instanceof Float) return `f${key.value}`;
    if (typeof key !== 'object' || key === null) return String(key);
    if (depth > KEY_DEPTH_MAX) throw new NotSimulated('very deeply nested keys');
    const joined = (items: Iterable<Value>) =>
      JSON.stringify([...items].map((item) => this.keyOf(item, depth + 1))).replaceAll('\\', '');
    if (Array.isArray(key)) return joined(key);
    if (key instanceof Hash) return `{${joined(key.entries.values())}`;
    if (this.methodOf(key, 'hash')?.owner === this.core('Kernel')) return `#${this.idOf(key)}`;
    return `#${this.idOf(key.class_)}${joined(key.fields?.values() ?? [])}`;
  }

  idOf(object: RubyObject): number {
    return (object.id ??= this.lastId += 8);
  }

  classOf(value: Value): RubyClass {
    if (value instanceof RubyObject) return value.class_;
    if (value instanceof Float) return this.core('Float');
    if (Array.isArray(value)) return this.core('Array');
    if (typeof value === 'string') return this.core('Symbol');
    if (typeof value === 'boolean') return this.core(value ? 'TrueClass' : 'FalseClass');
    return this.core(value === null ? 'NilClass' : 'Integer');
  }

  singletonOf(value: Value): RubyClass {
    if (!(value instanceof RubyObject))
      throw new NotSimulated('singleton methods on an array or a number');
    if (value.singleton) return value.singleton;
    const parent =
      value instanceof RubyClass && value.parent ? this.singletonOf(value.parent) : value.class_;
    value.singleton = new RubyClass(this.core('Class'), undefined, parent);
    value.singleton.attached = value;
    return value.singleton;
  }

  /** Where the search for its methods begins. */
  firstClassOf(value: Value): RubyClass {
    if (value instanceof RubyClass) return this.singletonOf(value);
    return (value instanceof RubyObject && value.singleton) || this.classOf(value);
  }

  isA(value: Value, class_: RubyClass): boolean {
    return this.firstClassOf(value).ancestors.includes(class_);
  }

  methodOf(value: Value, name: string): Method | undefined {
    return this.methodIn(this.firstClassOf(value), name);
  }

  methodIn(class_: RubyClass, name: string): Method | undefined {
    let known = this.found.get(class_);
    if (!known) this.found.set(class_, (known = new Map()));
    if (!known.has(name))
      known.set(name, class_.ancestors.find(({ methods }) => methods.has(name))?.methods.get(name));
    return known.get(name);
  }

  define(owner: RubyClass, name: string, method: Method): void {
    owner.methods.set(name, method);
    this.forgetMethods();
  }

  forgetMethods(): void {
    if (this.found.size > 0) this.found.clear();
  }

  constantIn(classes: readonly RubyClass[], name: string): Value | undefined {
    return classes.find(({ constants }) => constants.has(name))?.constants.get(name);
  }

  setConstant(owner: RubyClass, name: string, value: Value): void {
    owner.constants.set(name, value);
    if (value instanceof RubyClass)
      value.name ??= owner === this.object ? name : `${owner.name}::${name}`;
  }

  /** The library shows as a method of C does: once, at the line that has called it. */
  backtrace(): Text[] {
    const lines: string[] = [];
    const quote = this.version >= '3.4' ? "'" : '`';
    for (const [i, frame] of this.stack.entries()) {
      const place = isLibraryFile(frame.file) ? this.stack[i - 1] : frame;
      if (
        !place ||
        isLibraryFile(place.file) ||
        /^(raise|fail|method_missing|__\w+)$/.test(frame.label)
      )
        continue;
      lines.push(`${place.file}:${place.line}:in ${quote}${frame.label}'`);
    }
    return lines.reverse().map((line) => this.text(line));
  }

  get version(): string {
    return (this.object.constants.get('RUBY_VERSION') as Text).text;
  }

  fail(className: string, message: string): never {
    const exception = new RubyObject(this.core(className));
    throw new Raised(
      exception.set('@__message', this.text(message)).set('@__backtrace', this.backtrace()),
    );
  }

  private mismatch(value: Value | undefined, wanted: string): never {
    if (value === undefined) this.fail('ArgumentError', 'wrong number of arguments');
    if (value === null && wanted === 'Integer')
      this.fail('TypeError', 'no implicit conversion from nil to integer');
    const name =
      value === null || typeof value === 'boolean'
        ? String(value ?? 'nil')
        : this.classOf(value).name;
    this.fail('TypeError', `no implicit conversion of ${name} into ${wanted}`);
  }

  // --- arguments of methods that are not written in Ruby

  string(value: Value | undefined): string {
    return value instanceof Text ? value.text : this.mismatch(value, 'String');
  }

  name(value: Value | undefined): string {
    return typeof value === 'string' ? value : this.string(value);
  }

  integer(value: Value | undefined): number {
    if (typeof value === 'bigint') this.fail('RangeError', "bignum too big to convert into `long'");
    if (value instanceof Float && Number.isFinite(value.value)) return Math.trunc(value.value);
    return typeof value === 'number' ? value : this.mismatch(value, 'Integer');
  }

  array(value: Value | undefined): Value[] {
    return Array.isArray(value) ? value : this.mismatch(value, 'Array');
  }

  module(value: Value | undefined): RubyClass {
    return value instanceof RubyClass ? value : this.fail('TypeError', 'class or module required');
  }

  length(wanted: number, check: (length: number) => number = checkItems): number {
    if (wanted < 0) this.fail('ArgumentError', 'negative argument');
    return check(wanted);
  }
}
