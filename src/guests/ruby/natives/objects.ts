/** What all objects can do, and blocks (`object.c`, `proc.c`, `vm_eval.c`). */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { reportReplaced } from '../../names/other-versions.ts';
import { NotSimulated } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { evalIn } from '../loading.ts';
import {
  Binding,
  Hash,
  isTrue,
  Jump,
  Proc,
  Raised,
  RubyClass,
  RubyObject,
  Text,
  type Frame,
  type Value,
} from '../values.ts';
import { natives } from './table.ts';

export const blockIn = (ruby: Interpreter, block: Proc | undefined): Proc =>
  block ?? ruby.fail('ArgumentError', 'no block given');

/** The loop of a server, which the program hands to its process: see program.ts. */
export class Forever {
  readonly round: Proc;

  constructor(round: Proc) {
    this.round = round;
  }
}

function copyOf(self: Value): Value {
  if (Array.isArray(self)) return [...self];
  if (!(self instanceof RubyObject) || self instanceof Proc || self instanceof Binding) return self;
  if (self instanceof RubyClass) throw new NotSimulated('copies of classes');
  const made = Object.assign(
    Object.create(Object.getPrototypeOf(self) as object) as RubyObject,
    self,
  );
  Object.assign(made, {
    fields: self.fields && new Map(self.fields),
    singleton: undefined,
    id: undefined,
    isFrozen: false,
  });
  if (made instanceof Hash)
    made.entries = new Map([...made.entries].map(([key, pair]) => [key, [...pair]]));
  return made;
}

function* caught(token: Value, work: Sys<Value>): Sys<Value> {
  try {
    return yield* work;
  } catch (thrown) {
    if (thrown instanceof Jump && thrown.target === token) return thrown.value;
    throw thrown;
  }
}

const BASIC = natives<Value>('BasicObject', {
  '== equal?': (self, [other]) => self === other,
  '!': (self) => !isTrue(self),
  *'!='(self, args, ruby) {
    return !isTrue(yield* ruby.send(self, '==', args));
  },
  __send__: (self, [name, ...args], ruby, block) => ruby.send(self, ruby.name(name), args, block),
  instance_exec: (self, args, ruby, block) =>
    ruby.callBlock(blockIn(ruby, block), args, undefined, { self, definee: { singletonOf: self } }),
});

const KERNEL = natives<Value>('Kernel', {
  class: (self, _, ruby) => ruby.classOf(self),
  singleton_class: (self, _, ruby) => ruby.singletonOf(self),
  'is_a? kind_of?': (self, [class_], ruby) => ruby.isA(self, ruby.module(class_)),
  __visibility: (self, [name], ruby) => ruby.methodOf(self, ruby.name(name))?.visibility,
  object_id(self, _, ruby) {
    if (self instanceof RubyObject) return ruby.idOf(self);
    if (typeof self === 'number') return 2 * self + 1;
    throw new NotSimulated(`${ruby.classOf(self).name}#object_id`);
  },
  hash: (self, _, ruby) =>
    [...String(ruby.keyOf(self))].reduce(
      (sum, sign) => (sum * 31 + sign.charCodeAt(0)) % 2 ** 40,
      7,
    ),
  'eql?': (self, [other = null], ruby) => ruby.keyOf(self) === ruby.keyOf(other),
  instance_variable_get: (self, [name], ruby) =>
    self instanceof RubyObject ? self.get(ruby.name(name)) : null,
  *instance_variable_set(self, [name, value = null], ruby) {
    yield* ruby.setField(self, ruby.name(name), value);
    return value;
  },
  instance_variables: (self) =>
    self instanceof RubyObject
      ? [...(self.fields?.keys() ?? [])].filter((name) => !name.startsWith('@__'))
      : [],
  freeze(self, _, ruby) {
    if (self instanceof RubyObject) self.isFrozen = true;
    else if (Array.isArray(self)) ruby.frozenArrays.add(self);
    return self;
  },
  'frozen?': (self, _, ruby) =>
    Array.isArray(self)
      ? ruby.frozenArrays.has(self)
      : !(self instanceof RubyObject) || self.isFrozen,
  __copy: copyOf,
  __raise(_, [exception], ruby) {
    if (!(exception instanceof RubyObject))
      return ruby.fail('TypeError', 'exception class/object expected');
    if (exception.get('@__backtrace') === null) exception.set('@__backtrace', ruby.backtrace());
    throw new Raised(exception);
  },
  caller: (_, __, ruby) => ruby.backtrace().slice(1),
  __catch: (_, [token = null], ruby, block) =>
    caught(token, ruby.callBlock(blockIn(ruby, block), [])),
  __throw(_, [token, value = null], ruby) {
    throw new Jump('break', ruby.array(token), value);
  },
  'block_given?': (_, __, ruby) => ruby.frame.activation.block !== undefined,
  proc: (_, __, ruby, block) => blockIn(ruby, block),
  lambda: (_, __, ruby, block) => Object.assign(blockIn(ruby, block), { isLambda: true }),
  binding: (_, __, ruby) =>
    Object.assign(new Binding(ruby.core('Binding')), { frame: innerFrame(ruby.frame) }),
  eval: (_, [text, where, file], ruby) =>
    evalIn(
      ruby,
      where instanceof Binding ? where.frame : innerFrame(ruby.frame),
      ruby.string(text),
      file ? ruby.string(file) : '(eval)',
    ),
  __range(_, [from = null, to = null, excludes = false], ruby) {
    const made = new RubyObject(ruby.core('Range')).set('@begin', from).set('@end', to);
    return Object.assign(made.set('@excludes', excludes), { isFrozen: true });
  },
  __alias: (_, args, ruby) => ruby.send(ruby.defineeOf(ruby.frame), 'alias_method', args),
  /** Runs a block as a method of this object, so that `return` leaves it. */
  __as_method: (self, [block, args], ruby) =>
    ruby.callBlock(
      blockIn(ruby, block instanceof Proc ? block : undefined),
      ruby.array(args),
      undefined,
      { self },
      true,
    ),
  *__ignored(_, [subject, ...options], ruby) {
    for (const what of options) yield* ruby.ignore(ruby.string(subject), ruby.string(what));
    return null;
  },
  /** Takes a name, the version that was asked for and the actual one, for each gem. */
  *__replaced(_, words, ruby) {
    const texts = words.map((word) => ruby.string(word));
    yield* reportReplaced(
      texts.flatMap((name, i) =>
        i % 3 === 0 ? [[name, texts[i + 1]!, texts[i + 2]!] as const] : [],
      ),
    );
    return null;
  },
  __not_simulated(_, [what], ruby) {
    throw new NotSimulated(ruby.string(what));
  },
  /** Answers what was not simulated, so that a server can tell its client; else nil. */
  *__guard(_, __, ruby, block) {
    try {
      yield* ruby.callBlock(blockIn(ruby, block), []);
      return null;
    } catch (thrown) {
      if (!(thrown instanceof NotSimulated)) throw thrown;
      yield* sys.recordNotSimulated(`ruby: not simulated: ${thrown.message}`);
      return ruby.text(thrown.message);
    }
  },
  __forever(_, __, ruby, block) {
    throw new Forever(blockIn(ruby, block));
  },
});

/** With room for variables that a text of `eval` brings. */
const innerFrame = (frame: Frame): Frame => ({
  ...frame,
  variables: { values: new Map(), outer: frame.variables },
});

const PROC = natives<Proc>('Proc', {
  'call yield [] ===': (self, args, ruby, block) => ruby.callBlock(self, args, block),
  'lambda?': (self) => self.isLambda,
  arity({ code: { params }, isLambda }) {
    const count = params.filter(({ kind }) => kind === 'plain').length;
    const isOpen = params.some(({ kind }) => kind === 'rest' || (kind === 'optional' && isLambda));
    return isOpen ? -count - 1 : count;
  },
});

const SYMBOL = natives<string>('Symbol', { 'to_s name': (self, _, ruby) => ruby.text(self) });

/** An object without its `initialize`. */
export function allocate(ruby: Interpreter, class_: RubyClass): Value {
  const names = class_.ancestors.map(({ name }) => name);
  if (names.includes('String')) return new Text(class_);
  if (names.includes('Hash')) return new Hash(class_);
  if (class_ === ruby.core('Array')) return [];
  if (
    names.some((name) =>
      /^(Array|Proc|Binding|Module|Integer|Float|Symbol|(Nil|True|False)Class)$/.test(name ?? ''),
    )
  )
    throw new NotSimulated(`${class_.name}.new`);
  return new RubyObject(class_);
}

export const OBJECTS = [BASIC, KERNEL, PROC, SYMBOL];
