/**
 * JavaScript's objects as plain data, so that a machine with running programs can be cloned. Primitive
 * values are the host's own; what the host would keep in closures and iterators (functions, promises,
 * maps under iteration) are classes here. Names of properties that begin with a NUL are private.
 */
import { CLONE } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import type { Code } from './code.ts';
import type { Suspect } from './missing-names.ts';
import type { Vm } from './vm.ts';
import type { Frame } from './frame.ts';

export type Key = string | symbol;
export type Value = undefined | null | boolean | number | bigint | string | symbol | JsObject;

/** A property that is not just a value that everybody may write. */
export class Slot {
  public value: Value;
  public get: JsObject | undefined;
  public set: JsObject | undefined;
  public isAccessor: boolean;
  public writable: boolean;
  public enumerable: boolean;
  public configurable: boolean;

  constructor(
    value: Value,
    get: JsObject | undefined,
    set: JsObject | undefined,
    isAccessor: boolean,
    writable: boolean,
    enumerable: boolean,
    configurable: boolean,
  ) {
    this.value = value;
    this.get = get;
    this.set = set;
    this.isAccessor = isAccessor;
    this.writable = writable;
    this.enumerable = enumerable;
    this.configurable = configurable;
  }
}
/** A live binding of a module's export. */
export class Binding {
  readonly scope: Scope;
  readonly at: number;

  constructor(scope: Scope, at: number) {
    this.scope = scope;
    this.at = at;
  }
}
export type Property = Value | Slot | Binding;

/**
 * Its fields are declared apart from the constructor, since V8 takes long to define them for so many subclasses.
 */
export class JsObject {
  declare proto: JsObject | null;
  /** What is stored of its properties: nothing for most functions and arrays, so it is made when needed. */
  declare stored: Map<Key, Property> | undefined;
  declare extensible: boolean;
  /** Has properties that are not stored: an array's items, a function's name. */
  declare readonly isMore: boolean;
  constructor(proto: JsObject | null, isMore = false) {
    this.proto = proto;
    this.stored = undefined;
    this.extensible = true;
    this.isMore = isMore;
  }

  get props(): Map<Key, Property> {
    return (this.stored ??= new Map());
  }

  /** For complaints of our own; what programs get is worked out by `textOf`. */
  toString(): string {
    return '#<Object>';
  }
}
/** A place of an array that holds nothing; also a variable before its declaration has run. */
export const HOLE: unique symbol = Symbol('hole');
const EMPTY = HOLE as unknown as Value;
export { EMPTY };

export class JsArray extends JsObject {
  public items: Value[];
  /** Frozen or sealed arrays keep that here, since their items are no slots. */
  frozen = false;
  constructor(proto: JsObject | null, items: Value[]) {
    super(proto, true);
    this.items = items;
  }
}
/** What `arguments` is. */
export class JsArguments extends JsArray {}
/** Variables of a function or block, and those around it. */
export class Scope {
  readonly vars: Value[];
  readonly outer: Scope | undefined;
  readonly names: readonly string[];

  constructor(vars: Value[], outer: Scope | undefined, names: readonly string[]) {
    this.vars = vars;
    this.outer = outer;
    this.names = names;
  }
}
export class JsFunction extends JsObject {
  readonly code: Code;
  readonly scope: Scope | undefined;
  /** `this` of an arrow function. */
  self: Value = undefined;
  /** `new.target` of an arrow function. */
  newTarget: JsObject | undefined;
  /** Where `super` looks from. */
  home: JsObject | undefined;
  /** Of a class: makes the fields of a new object. */
  fields: JsFunction | undefined;
  name: string | undefined;
  /** Of a class: where in the text it stands. */
  span: readonly [number, number] | undefined;
  constructor(proto: JsObject | null, code: Code, scope: Scope | undefined) {
    super(proto, true);
    this.code = code;
    this.scope = scope;
  }
}
/** Answered by a native function that has begun a call whose result is its own. */
export const TAIL: unique symbol = Symbol('tail');
export type Answer = Value | typeof TAIL;
export type Run = (
  vm: Vm,
  self: Value,
  args: readonly Value[],
  newTarget: JsObject | undefined,
  fn: JsNative,
) => Answer | Sys<Answer>;
/** What a native function does. Module level only, frozen, shared by all clones. */
export interface Native {
  readonly name: string;
  readonly length: number;
  readonly run: Run;
  /** Answers a generator, because it makes system calls or runs JavaScript. */
  readonly works: boolean;
  /** May be called with `new`. */
  readonly constructs: boolean;
}
export class JsNative extends JsObject {
  readonly native: Native;
  readonly held: readonly Value[];

  constructor(proto: JsObject | null, native: Native, held: readonly Value[] = NOTHING_HELD) {
    super(proto, true);
    this.native = native;
    this.held = held;
  }
}
const NOTHING_HELD: readonly Value[] = Object.freeze([]);
/** What `fn.bind` makes. */
export class JsBound extends JsObject {
  readonly target: JsObject;
  readonly self: Value;
  readonly args: readonly Value[];
  readonly name: string;
  readonly length: number;

  constructor(
    proto: JsObject | null,
    target: JsObject,
    self: Value,
    args: readonly Value[],
    name: string,
    length: number,
  ) {
    super(proto, true);
    this.target = target;
    this.self = self;
    this.args = args;
    this.name = name;
    this.length = length;
  }
}
export class JsProxy extends JsObject {
  readonly target: JsObject;
  readonly handler: JsObject;
  readonly callable: boolean;
  constructor(target: JsObject, handler: JsObject) {
    super(null, true);
    this.target = target;
    this.handler = handler;
    this.callable = isCallable(target);
  }
}
/** `new Number(1)` and the like. */
export class JsBox extends JsObject {
  readonly value: Value;

  constructor(proto: JsObject | null, value: Value) {
    super(proto, true);
    this.value = value;
  }
}
export class JsDate extends JsObject {
  public time: number;

  constructor(proto: JsObject | null, time: number) {
    super(proto);
    this.time = time;
  }
}
export class JsError extends JsObject {
  /** The missing name that it may be due to. Undefined until it's first thrown. */
  suspect: Suspect | false | undefined;
  /** The lines of `stack` below the first, which is made when somebody asks. */
  trace: readonly string[] | undefined;
  /** The place in the text, with a mark under it, for when nobody catches it. */
  arrow = '';
}
export class JsRegExp extends JsObject {
  readonly source: string;
  readonly flags: string;

  constructor(proto: JsObject | null, source: string, flags: string) {
    super(proto);
    this.source = source;
    this.flags = flags;
    this.props.set('lastIndex', new Slot(0, undefined, undefined, false, true, false, false));
  }
}
/** Entries in order of insertion; iterators that stand on a removed one find back. */
export class MapEntry {
  readonly key: Value;
  public value: Value;
  public previous: MapEntry | undefined;
  next: MapEntry | undefined;
  removed = false;
  constructor(key: Value, value: Value, previous: MapEntry | undefined) {
    this.key = key;
    this.value = value;
    this.previous = previous;
  }
}
export class JsMap extends JsObject {
  readonly kind: 'Map' | 'Set' | 'WeakMap' | 'WeakSet';
  entries = new Map<Value, MapEntry>();
  /** Before the first. */
  readonly head = new MapEntry(undefined, undefined, undefined);
  last: MapEntry = this.head;
  constructor(proto: JsObject | null, kind: 'Map' | 'Set' | 'WeakMap' | 'WeakSet') {
    super(proto);
    this.kind = kind;
  }
}
/** Iterators of built-in types, and the record of any other one that a loop goes through. */
export class JsIterator extends JsObject {
  readonly source: JsObject | string;
  readonly kind: 'items' | 'keys' | 'entries' | 'other';
  at = 0;
  entry: MapEntry | undefined;
  over = false;
  /** The method `next` of an iterator that is not ours. */
  next: Value = undefined;
  constructor(
    proto: JsObject | null,
    source: JsObject | string,
    kind: 'items' | 'keys' | 'entries' | 'other',
  ) {
    super(proto);
    this.source = source;
    this.kind = kind;
  }
}
export class JsGenerator extends JsObject {
  readonly frame: Frame;
  state: 'new' | 'waiting' | 'running' | 'over' = 'new';
  /** Requests to an asynchronous generator that it has not answered yet. */
  readonly queue: { kind: 'next' | 'throw' | 'return'; value: Value; promise: JsPromise }[] = [];
  constructor(proto: JsObject | null, frame: Frame) {
    super(proto);
    this.frame = frame;
  }
}
export interface Reaction {
  readonly onDone: Value;
  readonly onError: Value;
  /** What `then` answered. */
  readonly result: JsPromise | undefined;
  /** A function that waits at `await`. */
  readonly frame: Frame | undefined;
  /** Of `AsyncLocalStorage`, as it was when this was asked for. */
  readonly context?: Value;
  readonly strand?: number;
}
export class JsPromise extends JsObject {
  state: 'pending' | 'fulfilled' | 'rejected' = 'pending';
  value: Value = undefined;
  reactions: Reaction[] = [];
  /** Somebody looks at its error. */
  handled = false;
}
/** Bytes that change; the machine's other byte arrays are values. */
export class Memory {
  public bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }
  [CLONE](): Memory {
    return new Memory(this.bytes.slice());
  }
}
export class JsBuffer extends JsObject {
  readonly memory: Memory;

  constructor(proto: JsObject | null, memory: Memory) {
    super(proto);
    this.memory = memory;
  }
}
/** A typed array; Node's `Buffer` is one of `Uint8Array`. */
export class JsBytes extends JsObject {
  readonly kind: string;
  readonly buffer: JsBuffer;
  readonly offset: number;
  readonly length: number;

  constructor(
    proto: JsObject | null,
    kind: string,
    buffer: JsBuffer,
    offset: number,
    length: number,
  ) {
    super(proto, true);
    this.kind = kind;
    this.buffer = buffer;
    this.offset = offset;
    this.length = length;
  }
}

/** An exception of JavaScript on its way through our own code. */
export class Thrown extends Error {
  readonly value: Value;
  override readonly name = 'Thrown';
  constructor(value: Value) {
    super('thrown by a program');
    this.value = value;
  }
}

export type Callable = JsFunction | JsNative | JsBound | JsProxy;
export const isCallable = (v: Value): v is Callable =>
  v instanceof JsFunction ||
  v instanceof JsNative ||
  v instanceof JsBound ||
  (v instanceof JsProxy && v.callable);
