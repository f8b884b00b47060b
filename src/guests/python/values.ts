/**
 * Python's objects as plain data, so that a machine with running programs can be cloned. None is null;
 * bool, str and small int are JavaScript's own; int beyond 2^53 is a bigint; a float is wrapped to tell
 * it from an int. Built-in types and functions are frozen and shared by all clones.
 * Differs from CPython: text is indexed by UTF-16 unit, and objects with an `__eq__` of their own hash
 * by identity.
 */
import { CLONE, boundedInteger, checkBuffer } from '../../lib/base/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';
import type { Code } from './code.ts';
import type { Frame } from './frame.ts';
import type { Place } from './tree.ts';
import type { Vm } from './vm.ts';

export class PyFloat {
  readonly value: number;

  constructor(value: number) {
    this.value = value;
  }
}
export class PyComplex {
  readonly re: number;
  readonly im: number;

  constructor(re: number, im: number) {
    this.re = re;
    this.im = im;
  }
}
export class PyByteArray {
  public items: Uint8Array;

  /** Owns the buffer behind `items`, and grows into the rest of it. */
  constructor(items: Uint8Array) {
    this.items = items;
  }

  /** Replaces `count` bytes at `start`. */
  splice(start: number, count: number, bytes: ArrayLike<number> = []): void {
    const old = this.items;
    const length = checkBuffer(old.length - count + bytes.length);
    const fits = length <= old.buffer.byteLength;
    const items = new Uint8Array(
      fits ? old.buffer : new ArrayBuffer(length + (length >> 2)),
      0,
      length,
    );
    if (!fits) items.set(old.subarray(0, start));
    if (start + count < old.length) items.set(old.subarray(start + count), start + bytes.length);
    items.set(bytes, start);
    this.items = items;
  }

  [CLONE](): PyByteArray {
    return new PyByteArray(this.items.slice());
  }
}
export class PyList {
  public items: Value[];

  constructor(items: Value[]) {
    this.items = items;
  }
}
export class PyTuple {
  readonly items: readonly Value[];

  constructor(items: readonly Value[]) {
    this.items = items;
  }
}
/** What two equal keys have in common; see `keyOf`. */
export type Key = unknown;
export class PyDict {
  public entries;

  constructor(entries = new Map<Key, readonly [Value, Value]>()) {
    this.entries = entries;
  }
}
/** What is in a dict, as it is at each moment. */
export class PyView {
  readonly kind: 'dict_keys' | 'dict_values' | 'dict_items';
  readonly of: PyDict;

  constructor(kind: 'dict_keys' | 'dict_values' | 'dict_items', of: PyDict) {
    this.kind = kind;
    this.of = of;
  }
}
export class PySet {
  readonly frozen: boolean;
  readonly entries = new Map<Key, Value>();
  constructor(frozen = false) {
    this.frozen = frozen;
  }
}
export class PyRange {
  readonly start: number;
  readonly stop: number;
  readonly step: number;

  constructor(start: number, stop: number, step: number) {
    this.start = start;
    this.stop = stop;
    this.step = step;
  }
}
export class PySlice {
  readonly start: Value;
  readonly stop: Value;
  readonly step: Value;

  constructor(start: Value, stop: Value, step: Value) {
    this.start = start;
    this.stop = stop;
    this.step = step;
  }
}
export type Names = Map<string, Value>;
export class PyModule {
  readonly name: string;
  readonly names: Names;

  constructor(name: string, names: Names) {
    this.name = name;
    this.names = names;
  }
}
export class PyClass {
  public name: string;
  readonly bases: readonly PyClass[];
  readonly names: Names;
  /** Itself first, `object` last. */
  readonly order: readonly PyClass[];
  module = 'builtins';
  /** Its own class, where that is not `type`. */
  meta: PyClass | undefined;
  /** No method of its own has a say in reading and setting attributes, and there are no slots. */
  isPlain = true;
  /** What its `__slots__` name. */
  slots: readonly string[] | undefined;
  hasDict = false;
  /** It has a `__del__` of the program's own. */
  isMortal = false;
  constructor(name: string, bases: readonly PyClass[], names: Names = new Map()) {
    this.name = name;
    this.bases = bases;
    this.names = names;
    this.meta = bases.find((base) => base.meta)?.meta;
    this.isPlain = bases.every((base) => base.isPlain);
    this.order = linearize(this, bases);
  }
}
/** An instance of a class written in Python, or of an exception. */
export class PyObject {
  readonly type: PyClass;
  /** Tells it from others of its class, as part of a key. */
  readonly mark: number;
  readonly names: Names = new Map();
  /** What a class that derives from a built-in one wraps. */
  inner: Value | undefined;
  /** Of an exception: where it passed, outermost first. */
  trace: TraceLine[] | undefined;
  constructor(type: PyClass, mark = 0) {
    this.type = type;
    this.mark = mark;
  }
}
export interface TraceLine {
  readonly file: string;
  readonly line: number;
  readonly name: string;
  readonly qualifiedName?: string;
  readonly place?: Place | undefined;
  /** Whose line it is, for programs that look at its variables. */
  readonly frame?: Frame;
  /** The line of code, where no file has it. */
  readonly text?: string;
}
/** A variable that functions inside its own hold on to. */
export class Cell {
  public value: Value | undefined;

  constructor(value: Value | undefined) {
    this.value = value;
  }
}
export class PyFunction {
  public name: string;
  readonly code: Code;
  readonly globals: Names;
  readonly cells: readonly Cell[];
  /** Defaults, by the place of the parameter. */
  public fallbacks: readonly (Value | undefined)[];
  private stored: Names | undefined;
  constructor(
    name: string,
    code: Code,
    globals: Names,
    cells: readonly Cell[],
    fallbacks: readonly (Value | undefined)[],
  ) {
    this.name = name;
    this.code = code;
    this.globals = globals;
    this.cells = cells;
    this.fallbacks = fallbacks;
  }

  /** Its attributes; most have none. */
  get names(): Names {
    return (this.stored ??= new Map());
  }
  /** Its own one, where a program has said another. */
  get qualifiedName(): string {
    const own = this.stored?.get('__qualname__');
    return typeof own === 'string' ? own : this.code.qualifiedName;
  }
}
export class PyMethod {
  readonly fn: Value;
  readonly self: Value;

  constructor(fn: Value, self: Value) {
    this.fn = fn;
    this.self = self;
  }
}
export type Keywords = ReadonlyMap<string, Value>;
export type Native = (vm: Vm, args: readonly Value[], named: Keywords) => Value | Sys<Value>;
/** A function written in TypeScript. Module level only, frozen. */
export class PyBuiltin {
  readonly name: string;
  readonly run: Native;
  /** Answers a generator, because it makes system calls or runs Python code. */
  readonly works: boolean;

  constructor(name: string, run: Native, works: boolean) {
    this.name = name;
    this.run = run;
    this.works = works;
    Object.freeze(this);
  }
}
/** property, staticmethod, classmethod */
export class PyWrapper {
  readonly kind: 'property' | 'staticmethod' | 'classmethod';
  readonly fn: Value;
  readonly setter: Value;
  readonly deleter: Value;
  readonly names: Names = new Map();
  constructor(
    kind: 'property' | 'staticmethod' | 'classmethod',
    fn: Value,
    setter: Value = null,
    deleter: Value = null,
  ) {
    this.kind = kind;
    this.fn = fn;
    this.setter = setter;
    this.deleter = deleter;
  }
}
export class PySuper {
  readonly after: PyClass;
  readonly self: Value;

  constructor(after: PyClass, self: Value) {
    this.after = after;
    this.self = self;
  }
}
/** Iterators of built-in types. `items` grows no more, or is looked at live (a list). */
export class PyIterator {
  readonly kind:
    | 'items'
    | 'list'
    | 'range'
    | 'zip'
    | 'enumerate'
    | 'map'
    | 'filter'
    | 'callable'
    | 'indexed';
  readonly source: Value | readonly Value[];
  readonly fn: Value;
  /** How many there are, of items and ranges. */
  readonly end: number;
  at = 0;
  constructor(
    kind:
      | 'items'
      | 'list'
      | 'range'
      | 'zip'
      | 'enumerate'
      | 'map'
      | 'filter'
      | 'callable'
      | 'indexed',
    source: Value | readonly Value[],
    fn: Value = null,
    end = 0,
  ) {
    this.kind = kind;
    this.source = source;
    this.fn = fn;
    this.end = end;
  }
}
export class PyGenerator {
  readonly name: string;
  readonly isCoroutine: boolean;
  state: 'new' | 'waiting' | 'running' | 'over' = 'new';
  /** Kept while it does not run. */
  frame: unknown;
  /** What it returned. */
  result: Value = null;
  constructor(name: string, isCoroutine: boolean) {
    this.name = name;
    this.isCoroutine = isCoroutine;
  }
}
/** NotImplemented, Ellipsis. */
export class PySingleton {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
    Object.freeze(this);
  }
}
export const NOT_IMPLEMENTED = new PySingleton('NotImplemented');
export const ELLIPSIS = new PySingleton('Ellipsis');

export type Value =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | PyFloat
  | PyComplex
  | PyByteArray
  | PyList
  | PyTuple
  | PyDict
  | PyView
  | PySet
  | PyRange
  | PySlice
  | PyModule
  | PyClass
  | PyObject
  | PyFunction
  | PyMethod
  | PyBuiltin
  | PyWrapper
  | PySuper
  | PyIterator
  | PyGenerator
  | PySingleton
  | Cell;

/** A Python exception on its way through our own code. */
export class Raised extends Error {
  readonly value: PyObject;
  readonly again: boolean;
  override readonly name = 'Raised';
  /** Our own code raised it, and nobody has heard of it yet. */
  isOurs = false;
  /** `again`: it is raised anew, so this frame already stands in its trace. */
  constructor(value: PyObject, again = false) {
    super(value.type.name);
    this.value = value;
    this.again = again;
  }
}

/** Bases that contradict each other about who comes first. */
export class NoOrder extends Error {}

/** C3 linearization, as `Objects/typeobject.c`. */
function linearize(own: PyClass, bases: readonly PyClass[]): readonly PyClass[] {
  if (bases.length === 1) return [own, ...bases[0]!.order];
  const lists = [...bases.map((base) => [...base.order]), [...bases]];
  const order: PyClass[] = [own];
  for (;;) {
    const left = lists.filter((list) => list.length > 0);
    if (left.length === 0) return order;
    const head = left.find(([first]) => !left.some((list) => list.indexOf(first!) > 0))?.[0];
    if (!head) throw new NoOrder();
    const next = head;
    order.push(next);
    for (const list of left) {
      const at = list.indexOf(next);
      if (at >= 0) list.splice(at, 1);
    }
  }
}

export const float = (value: number): PyFloat => new PyFloat(value);
export const tuple = (...items: Value[]): PyTuple => new PyTuple(items);

/** An int of any size in its smallest form. */
export function int(value: bigint): number | bigint {
  const small = Number(value);
  return Number.isSafeInteger(small) ? small : boundedInteger(value);
}

export function isInt(value: Value): value is number | bigint | boolean {
  return typeof value === 'number' || typeof value === 'bigint' || typeof value === 'boolean';
}

export function isSubclass(type: PyClass, of: PyClass): boolean {
  return type.order.includes(of);
}

export function lookup(type: PyClass, name: string): Value | undefined {
  const { order } = type;
  for (let i = 0; i < order.length; i++) {
    const found = order[i]!.names.get(name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** A program that meets what is not simulated ends with these words. */
export class NotSimulated extends Error {}
