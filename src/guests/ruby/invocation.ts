/**
 * Calls of methods and blocks: finding them, giving the parameters their values, and the time that it all takes.
 */
import { english } from '../../lib/base/index.ts';
import { LONG_TEXT, Pace } from '../interpreter/pace.ts';
import {
  HUGE_LENGTH,
  bigintBytes,
  checkHugeArgument,
  measureHeap,
  nameSet,
} from '../interpreter/heap.ts';
import { reportIgnored } from '../interpreter/ignored.ts';
import { ImportBill } from '../start-costs.ts';
import { deeper, sys, type Sys } from '../../linux/kernel/index.ts';
import { isPartial, refuseIfReal } from './absent.ts';
import { NotSimulated } from './errors.ts';
import type { Code, Node, Param } from './syntax/tree.ts';
import {
  Hash,
  isLibraryFile,
  Jump,
  Proc,
  RubyClass,
  RubyObject,
  Text,
  type Frame,
  type Method,
  type Native,
  type Value,
} from './values.ts';
import { World } from './world.ts';

const CALLS_MAX = 10_000;
/** Calls after which the process pays for its time, and what they cost. */
const SLICE = 4000;
const SLICE_US = 400;
const EFFORT = 5;
/** Memory of the interpreter itself, less what its library measures. */
const BASE_BYTES = 19 << 20;

/** Methods that return an existing value or a view of one. */
const ACCESSOR_NAMES =
  '[] []= at store delete instance_variable_get instance_variable_set const_get __slice __cut lstrip rstrip';
const ACCESSORS = nameSet(ACCESSOR_NAMES);
const TAKE_HUGE_STRINGS = nameSet(`
  ${ACCESSOR_NAMES} size length bytesize + * << concat push append replace == === eql? equal? != !
  nil? is_a? kind_of? instance_of? respond_to? class dup freeze frozen? new call include?
  end_with? __starts upcase downcase __splice __write`);

const ON_BY_DEFAULT = nameSet('exception freeze sort max_nesting redirect autoclose');

const isHuge = (v: Value) => v instanceof Text && v.text.length > HUGE_LENGTH;
const isCode = (key: string) => key === 'code' || key === 'class_' || key === 'owner';

/** The size of a value without what it refers to. */
function ownBytes(v: Value): number {
  if (typeof v !== 'object') return typeof v === 'bigint' ? bigintBytes(v) : 0;
  if (v instanceof Text) return v.text.length;
  if (Array.isArray(v)) return 8 * v.length;
  return v instanceof Hash ? 40 * v.entries.size : 0;
}

/** `JSON.parse`, `Logger.new`, or the bare name of an instance method. */
function methodName({ self, label, activation }: Frame): string {
  const name = activation.method?.name ?? label;
  if (self instanceof RubyClass) return `${self.name}.${name}`;
  return name === 'initialize' ? `${(self as RubyObject).class_.name}.new` : name;
}

const isWork = (result: unknown): result is Sys<Value | undefined> =>
  typeof result === 'object' && result !== null && 'next' in result;

/** Notes where something is not simulated, before the frames are gone. */
export function placed(thrown: unknown, { file, line }: Frame): unknown {
  if (thrown instanceof NotSimulated && !isLibraryFile(file)) thrown.place ??= `${file}:${line}`;
  return thrown;
}

/** What `instance_eval` and `define_method` change about a block. */
export type Rebinding = Partial<Pick<Frame, 'self' | 'definee' | 'activation'>>;

export abstract class Invocation extends World {
  readonly pace = new Pace(BASE_BYTES, SLICE_US, SLICE, EFFORT);
  readonly importBill = new ImportBill('ruby');
  private readonly ignored = new Set<string>();

  abstract eval(node: Node, frame: Frame): Sys<Value>;
  protected abstract assign(target: Node, value: Value, frame: Frame): Sys<void>;

  protected get isDue(): boolean {
    return --this.pace.left <= 0;
  }

  /** `result` is a new value that no variable holds yet. */
  protected *pay(result: Value = null): Sys<void> {
    const measure = () => measureHeap([result, this.stack, this.globals, this.object], isCode);
    if (yield* this.pace.pay(measure)) yield* this.takeSignals();
  }

  /** Reports an option that has no effect, once. */
  *ignore(subject: string, what: string): Sys<void> {
    if (this.ignored.has(subject + what)) return;
    this.ignored.add(subject + what);
    yield* reportIgnored(subject, what);
  }

  private *ignoreKeywords({ entries }: Hash, method: string): Sys<void> {
    for (const [key, value] of entries.values()) {
      const name = (yield* this.textOf(key)).text;
      const isUtf8 = value instanceof Text && /^utf-?8$/i.test(value.text);
      if (value === null || isUtf8 || (value === false && !ON_BY_DEFAULT.has(name))) continue;
      yield* this.ignore('ruby', english`the option ${name} of ${method}`);
    }
  }

  *takeSignals(): Sys<void> {
    for (const signal of yield* sys.sigpending())
      yield* this.send(null, '__signalled', [this.text(signal)]);
  }

  /** Private methods too. `how` says what was written, for the complaint where there is none. */
  send(self: Value, name: string, args: Value[] = [], block?: Proc, how = 'method'): Sys<Value> {
    const method = this.methodOf(self, name);
    return method
      ? this.invoke(method, self, args, block)
      : this.missing(self, name, args, block, how);
  }

  protected *missing(
    self: Value,
    name: string,
    args: Value[],
    block: Proc | undefined,
    how: string,
  ): Sys<Value> {
    const own = this.methodOf(self, 'method_missing');
    if (/^\w+=$/.test(name) && own?.owner.name === 'BasicObject' && isPartial(this, self)) {
      yield* this.ignore('ruby', `the setter ${this.classOf(self).name}#${name}`);
      return args[0] ?? null;
    }
    if (how !== 'private')
      refuseIfReal(this, self, name, own !== undefined && own.owner.name !== 'BasicObject');
    this.globals.set('$__missing', how);
    if (!own) this.fail('NoMethodError', `undefined method ${name}`);
    return yield* this.invoke(own, self, [name, ...args], block);
  }

  *invoke(method: Method, self: Value, args: Value[], block: Proc | undefined): Sys<Value> {
    if (this.isDue) yield* this.pay();
    const { body } = method;
    if ('native' in body) {
      const { name } = method;
      if (isHuge(self) || args.some(isHuge)) checkHugeArgument(name, TAKE_HUGE_STRINGS);
      const answer = (body.native as Native<Value>)(self, args, this as never, block);
      if (isWork(answer)) return (yield* answer) ?? null;
      const result = answer ?? null;
      const bytes = result === self ? 0 : ownBytes(result);
      // String#+ reports its own allocation.
      if (bytes > LONG_TEXT && !ACCESSORS.has(name) && !(name === '+' && self instanceof Text))
        this.pace.allocate(bytes);
      if (this.pace.isOverdrawn) yield* this.pay(result);
      return result;
    }
    if ('field' in body) {
      this.count(args.length, Number(body.writes), Number(body.writes));
      if (body.writes) yield* this.setField(self, body.field, args[0]!);
      return self instanceof RubyObject ? self.get(body.field) : null;
    }
    const activation = { method, args, block, match: null };
    if ('proc' in body) {
      const outer = body.proc.frame.activation.block;
      return yield* this.callBlock(
        body.proc,
        args,
        block,
        { self, activation: { ...activation, block: outer } },
        true,
      );
    }
    const { code, file, nesting } = body;
    const frame: Frame = {
      self,
      activation,
      nesting,
      file,
      variables: { values: new Map(), outer: undefined },
      home: activation,
      proc: undefined,
      definee: nesting[0] ?? this.object,
      visibility: 'public',
      label: method.name,
      line: code.line,
    };
    return yield* deeper(this.run(code, frame, args, block, true));
  }

  *callBlock(
    proc: Proc,
    args: Value[],
    block?: Proc,
    changes?: Rebinding,
    isStrict = proc.isLambda,
  ): Sys<Value> {
    if (this.isDue) yield* this.pay();
    const outer = proc.frame;
    const variables = { values: new Map<string, Value>(), outer: outer.variables };
    const label = outer.proc ? outer.label : `block in ${outer.label}`;
    // Spreading `outer` would take as long as the rest of an empty block's call.
    const frame: Frame = {
      self: outer.self,
      activation: outer.activation,
      nesting: outer.nesting,
      file: outer.file,
      variables,
      home: isStrict ? variables : outer.home,
      proc,
      definee: outer.definee,
      visibility: outer.visibility,
      label,
      line: proc.code.line,
    };
    if (changes) Object.assign(frame, changes, { visibility: 'public' });
    return yield* deeper(this.run(proc.code, frame, args, block, isStrict));
  }

  private *run(
    code: Code,
    frame: Frame,
    args: Value[],
    block: Proc | undefined,
    isStrict: boolean,
  ): Sys<Value> {
    const depth = this.enter(frame);
    try {
      yield* this.bind(code.params, frame, args, block, isStrict);
      return yield* this.eval(code.body, frame);
    } catch (thrown) {
      if (!(thrown instanceof Jump)) throw placed(thrown, frame);
      const isLeft =
        isStrict && (thrown.target === frame.home || (frame.proc && thrown.target === frame.proc));
      if (thrown.how === 'next' || (isLeft && thrown.how !== 'retry')) return thrown.value;
      throw thrown;
    } finally {
      this.stack.length = depth;
    }
  }

  /** Answers how deep the stack was. */
  protected enter(frame: Frame): number {
    if (this.stack.length > CALLS_MAX) this.fail('SystemStackError', 'stack level too deep');
    return this.stack.push(frame) - 1;
  }

  private count(given: number, least: number, most: number): void {
    if (given >= least && given <= most) return;
    const expected = least === most ? least : most === Infinity ? `${least}+` : `${least}..${most}`;
    this.fail('ArgumentError', `wrong number of arguments (given ${given}, expected ${expected})`);
  }

  private *bind(
    params: readonly Param[],
    frame: Frame,
    given: Value[],
    block: Proc | undefined,
    isStrict: boolean,
  ): Sys<void> {
    const tally = { plain: 0, optional: 0, rest: 0, key: 0, keyrest: 0, block: 0 };
    for (const { kind } of params) tally[kind]++;
    let args = given;
    const last = args.at(-1);
    const keywords =
      tally.key + tally.keyrest > 0 && last instanceof Hash && last.isKeywords ? last : undefined;
    if (keywords) args = args.slice(0, -1);
    const named = tally.plain + tally.optional;
    const isLeftOver = isStrict && !keywords && !tally.rest && args.length > named;
    if (isLeftOver && last instanceof Hash && last.isKeywords && isLibraryFile(frame.file)) {
      yield* this.ignoreKeywords(last, methodName(frame));
      args = args.slice(0, -1);
    }
    if (isStrict) this.count(args.length, tally.plain, tally.rest ? Infinity : named);
    else if (args.length === 1 && Array.isArray(args[0]) && named + tally.rest > 1) args = args[0];
    const { values } = frame.variables;
    let spare = Math.max(0, args.length - tally.plain);
    let at = 0;
    for (const { kind, name, preset, target } of params) {
      if (kind === 'block') values.set(name, block ?? null);
      else if (kind === 'rest') values.set(name, args.slice(at, (at += spare)));
      else if (kind === 'optional' && spare === 0)
        values.set(name, yield* this.eval(preset!, frame));
      else if (kind === 'plain' || kind === 'optional') {
        if (kind === 'optional') spare--;
        const value = args[at++] ?? null;
        if (value instanceof Hash) value.isKeywords = false;
        if (target) yield* this.assign(target, value, frame);
        else values.set(name, value);
      }
    }
    if (tally.key + tally.keyrest > 0) yield* this.bindKeywords(params, frame, keywords);
  }

  private *bindKeywords(
    params: readonly Param[],
    frame: Frame,
    keywords: Hash | undefined,
  ): Sys<void> {
    const left = this.hash(keywords?.entries.values());
    const complain = (word: string, names: readonly string[]) =>
      this.fail(
        'ArgumentError',
        `${word} keyword${names.length > 1 ? 's' : ''}: ${names.join(', ')}`,
      );
    const keys = params.filter(({ kind }) => kind === 'key');
    const lacking = keys.filter(({ name, preset }) => !preset && !left.entries.has(`:${name}`));
    if (lacking.length > 0)
      complain(
        'missing',
        lacking.map(({ name }) => `:${name}`),
      );
    for (const { name, preset } of keys) {
      const pair = left.entries.get(`:${name}`);
      left.entries.delete(`:${name}`);
      frame.variables.values.set(name, pair ? pair[1] : yield* this.eval(preset!, frame));
    }
    const rest = params.find(({ kind }) => kind === 'keyrest');
    if (rest) frame.variables.values.set(rest.name, left);
    else if (left.entries.size === 0) return;
    else if (isLibraryFile(frame.file)) yield* this.ignoreKeywords(left, methodName(frame));
    else complain('unknown', [...left.entries.keys()].map(String));
  }

  *setField(self: Value, name: string, value: Value): Sys<void> {
    if (self instanceof RubyObject && !self.isFrozen) self.set(name, value);
    else yield* this.send(self, '__frozen');
  }

  /** As within a text. */
  *textOf(value: Value): Sys<Text> {
    const made = value instanceof Text ? value : yield* this.send(value, 'to_s');
    return made instanceof Text ? made : this.text(`#<${this.classOf(value).name}>`);
  }

  *procOf(value: Value): Sys<Proc | undefined> {
    const made =
      value === null || value instanceof Proc ? value : yield* this.send(value, 'to_proc');
    return made instanceof Proc ? made : undefined;
  }
}
