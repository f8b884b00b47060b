/**
 * PHP's values. Integers are `Int`s, other numbers are `Float`s; texts have one character a byte. Arrays are
 * copied when one of several holders writes to them.
 */
import { checkEntries } from '../../lib/base/index.ts';
import type { ClassDecl, FunctionDecl, TypeName } from './tree.ts';

/** A 64-bit integer. It is a bigint only if a number can't hold it exactly, so `===` compares any two. */
export type Int = number | bigint;
export const INT_MAX = 0x7fff_ffff_ffff_ffffn;
export const INT_MIN = -INT_MAX - 1n;

export const isInt = (value: unknown): value is Int =>
  typeof value === 'number' || typeof value === 'bigint';
/** The lowest 64 bits. */
export function wrapped(n: bigint): Int {
  const low = BigInt.asIntN(64, n);
  return Number.isSafeInteger(Number(low)) ? Number(low) : low;
}
/** An integer that overflows becomes a float. */
export const fitted = (n: bigint): Int | Float =>
  n >= INT_MIN && n <= INT_MAX ? wrapped(n) : new Float(Number(n));
const after = (n: Int): Int =>
  n < Number.MAX_SAFE_INTEGER && typeof n === 'number' ? n + 1 : wrapped(BigInt(n) + 1n);

export class Float {
  readonly n: number;

  constructor(n: number) {
    this.n = n;
  }
}
/** A place that several names may stand for. */
export class Ref {
  public v: Value;

  constructor(v: Value) {
    this.v = v;
  }
}
/** A place that is written to without being one that others could have. */
export abstract class Place extends Ref {
  constructor(value: Value) {
    super(value);
    let own = value;
    Object.defineProperty(this, 'v', {
      get: () => own,
      set: (next: Value) => {
        own = next;
        this.write(next);
      },
    });
  }
  protected abstract write(value: Value): void;
  /** One that others can have too. */
  abstract bound(): Ref;
}
export type Value = null | boolean | Int | string | Float | PhpArray | PhpObject;
export type Key = Int | string;

export class PhpArray {
  readonly entries = new Map<Key, Value | Ref>();
  next: Int = 0;
  /** Several hold it: who writes takes a copy. */
  isShared = false;
  /** Of `current` and `next`. */
  place = 0;

  get size(): number {
    return this.entries.size;
  }
  get(key: Key): Value | undefined {
    const found = this.entries.get(key);
    return found instanceof Ref ? found.v : found;
  }
  set(key: Key, value: Value): void {
    const before = this.entries.get(key);
    if (before instanceof Ref) before.v = value;
    else checkEntries(this.entries.set(key, value).size);
    if (typeof key !== 'string' && key >= this.next) this.next = after(key);
  }
  push(value: Value): void {
    checkEntries(this.entries.set(this.next, value).size);
    this.next = after(this.next);
  }
  ref(key: Key): Ref {
    const found = this.entries.get(key);
    if (found instanceof Ref) return found;
    const made = new Ref(found ?? null);
    this.entries.set(key, made);
    if (typeof key !== 'string' && key >= this.next) this.next = after(key);
    return made;
  }
  copy(): PhpArray {
    const made = new PhpArray();
    for (const [key, value] of this.entries)
      made.entries.set(key, value instanceof Ref ? value : kept(value));
    made.next = this.next;
    made.place = this.place;
    return made;
  }
  values(): Value[] {
    return [...this.entries.values()].map((each) => (each instanceof Ref ? each.v : each));
  }
  isList(): boolean {
    let i = 0;
    for (const key of this.entries.keys()) if (key !== i++) return false;
    return true;
  }
}
export class Element extends Place {
  private readonly array: PhpArray;
  private readonly key: Key;

  constructor(array: PhpArray, key: Key, value: Value) {
    super(value);
    this.array = array;
    this.key = key;
  }
  protected write(value: Value): void {
    this.array.set(this.key, value);
  }
  bound(): Ref {
    return this.array.ref(this.key);
  }
}
export class Property extends Place {
  private readonly of: PhpObject;
  private readonly name: string;

  constructor(of: PhpObject, name: string) {
    super(of.get(name) ?? null);
    this.of = of;
    this.name = name;
  }
  protected write(value: Value): void {
    this.of.set(this.name, value);
  }
  bound(): Ref {
    const ref = new Ref(this.of.get(this.name) ?? null);
    this.of.props.set(this.name, ref);
    return ref;
  }
}
/** For a second holder. */
export function kept<T extends Value>(value: T): T {
  if (value instanceof PhpArray) value.isShared = true;
  return value;
}
export function arrayOf(items: Iterable<Value>): PhpArray {
  const made = new PhpArray();
  for (const each of items) made.push(each);
  return made;
}
export function record(fields: Readonly<Record<string, Value>>): PhpArray {
  const made = new PhpArray();
  for (const [key, value] of Object.entries(fields)) made.set(keyOf(key), value);
  return made;
}

export interface Method {
  readonly decl: FunctionDecl;
  readonly of: PhpClass;
}
export interface Prop {
  readonly visibility: string;
  readonly of: PhpClass;
  readonly type: TypeName | undefined;
  readonly isReadonly: boolean;
}
export class PhpClass {
  readonly name: string;
  readonly parent: PhpClass | undefined;
  readonly decl: ClassDecl;
  readonly methods = new Map<string, Method>();
  readonly constants = new Map<string, Value | undefined>();
  readonly statics = new Map<string, Ref>();
  readonly props = new Map<string, Prop>();
  /** All that it is, in lower case. */
  readonly kinds = new Set<string>();
  constructor(name: string, parent: PhpClass | undefined, decl: ClassDecl) {
    this.name = name;
    this.parent = parent;
    this.decl = decl;
  }
}
export class PhpObject {
  readonly class_: PhpClass;
  readonly id: number;
  readonly props = new Map<string, Value | Ref>();
  /** What our own code keeps with it. */
  held: unknown;
  constructor(class_: PhpClass, id: number) {
    this.class_ = class_;
    this.id = id;
  }
  get(name: string): Value | undefined {
    const found = this.props.get(name);
    return found instanceof Ref ? found.v : found;
  }
  set(name: string, value: Value): void {
    const before = this.props.get(name);
    if (before instanceof Ref) before.v = value;
    else this.props.set(name, value);
  }
}

/** `"5"` is the key 5, `"05"` is not. */
export function keyOf(value: Value): Key {
  if (isInt(value)) return value;
  if (typeof value === 'string') {
    const n = /^(?:0|-?[1-9]\d{0,18})$/.test(value) ? parsed(value) : undefined;
    return isInt(n) ? n : value;
  }
  if (value === null) return '';
  if (typeof value === 'boolean') return value ? 1 : 0;
  return value instanceof Float ? intOf(value) : '';
}

export function floatText(n: number, precision = 14): string {
  if (!Number.isFinite(n)) return Number.isNaN(n) ? 'NAN' : n > 0 ? 'INF' : '-INF';
  if (n === 0) return Object.is(n, -0) ? '-0' : '0';
  const text = precision < 0 ? n.toExponential() : n.toExponential(precision - 1);
  const [, sign = '', whole = '', part = '', power = '0'] =
    /^(-?)(\d)(?:\.(\d+))?e([+-]\d+)$/.exec(text) ?? [];
  const digits = (whole + part).replace(/0+$/, '') || '0';
  const exponent = Number(power);
  const limit = precision < 0 ? 17 : precision;
  if (exponent < -4 || exponent >= limit) {
    const rest = digits.slice(1) || '0';
    return `${sign}${digits[0]}.${rest}E${exponent < 0 ? '-' : '+'}${Math.abs(exponent)}`;
  }
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const padded = digits.padEnd(exponent + 1, '0');
  const rest = padded.slice(exponent + 1);
  return `${sign}${padded.slice(0, exponent + 1)}${rest === '' ? '' : `.${rest}`}`;
}

/** Objects are asked for their own text elsewhere. */
export function textOf(value: Value): string {
  if (typeof value === 'string') return value;
  if (isInt(value)) return String(value);
  if (value === null || value === false) return '';
  if (value === true) return '1';
  if (value instanceof Float) return floatText(value.n);
  return value instanceof PhpArray ? 'Array' : 'Object';
}

const NUMBER = /^[ \t\n\r\v\f]*([+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?)/;
export const isNumeric = (text: string): boolean =>
  new RegExp(`${NUMBER.source}[ \\t\\n\\r\\v\\f]*$`).test(text);
/** A decimal number, or an integer with a prefix such as `0x`. */
export function parsed(text: string): Int | Float {
  const n = Number(text);
  if (Math.abs(n) > 2 ** 63 || !/^(?:[+-]?\d+|0[box]\w+)$/i.test(text)) return new Float(n);
  return Number.isSafeInteger(n) ? n : fitted(BigInt(text));
}
/** As it begins; nothing where it begins otherwise. */
export function leading(text: string): Int | Float | undefined {
  const found = NUMBER.exec(text)?.[1];
  return found === undefined ? undefined : parsed(found);
}
export function numberOf(value: Value): Int | Float {
  if (isInt(value) || value instanceof Float) return value;
  if (typeof value === 'string') return leading(value) ?? 0;
  if (typeof value === 'boolean') return value ? 1 : 0;
  if (value instanceof PhpArray) return value.size > 0 ? 1 : 0;
  return value === null ? 0 : 1;
}
export function plainNumber(value: Value): number {
  const n = numberOf(value);
  return n instanceof Float ? n.n : Number(n);
}
/** `(int)`: a float wraps around, and a text stops at the largest integer. */
export function intOf(value: Value): Int {
  const n = numberOf(value);
  if (!(n instanceof Float)) return n;
  if (Math.abs(n.n) <= Number.MAX_SAFE_INTEGER) return Math.trunc(n.n);
  if (!Number.isFinite(n.n)) return 0;
  if (typeof value === 'string' && Math.abs(n.n) >= 2 ** 63) return n.n > 0 ? INT_MAX : INT_MIN;
  return wrapped(BigInt(n.n));
}
/** A count or a position, which needn't be exact above 2^53. */
export function wholeOf(value: Value): number {
  const n = plainNumber(value);
  return Number.isFinite(n) ? Math.trunc(n) : 0;
}
export function truthOf(value: Value): boolean {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string') return value !== '' && value !== '0';
  if (isInt(value)) return value !== 0;
  if (value === null) return false;
  if (value instanceof Float) return value.n !== 0;
  return value instanceof PhpArray ? value.size > 0 : true;
}

export function identical(a: Value, b: Value): boolean {
  if (a === b) return true;
  if (a instanceof Float && b instanceof Float) return a.n === b.n;
  if (!(a instanceof PhpArray) || !(b instanceof PhpArray) || a.size !== b.size) return false;
  const keys = [...a.entries.keys()];
  const others = [...b.entries.keys()];
  return keys.every((key, i) => key === others[i] && identical(a.get(key)!, b.get(key)!));
}

/** Below 0, 0 or above; NaN where they cannot be compared. */
export function compare(a: Value, b: Value): number {
  if (typeof a === 'string' && typeof b === 'string') {
    if (isNumeric(a) && isNumeric(b)) {
      const found = order(numberOf(a), numberOf(b));
      // Integers that overflow to the same float are compared as texts.
      if (found !== 0 || !(overflows(a) || overflows(b))) return found;
    }
    return a < b ? -1 : a > b ? 1 : 0;
  }
  if (typeof a === 'boolean' || typeof b === 'boolean' || a === null || b === null) {
    if (typeof a === 'string' && b === null) return a === '' ? 0 : 1;
    if (a === null && typeof b === 'string') return b === '' ? 0 : -1;
    return Number(truthOf(a)) - Number(truthOf(b));
  }
  if (a instanceof PhpArray && b instanceof PhpArray) {
    if (a.size !== b.size) return a.size - b.size;
    for (const [key] of a.entries) {
      const other = b.get(key);
      if (other === undefined) return NaN;
      const found = compare(a.get(key)!, other);
      if (found !== 0) return found;
    }
    return 0;
  }
  if (a instanceof PhpArray) return 1;
  if (b instanceof PhpArray) return -1;
  if (a instanceof PhpObject && b instanceof PhpObject) {
    if (a === b) return 0;
    if (a.class_ !== b.class_) return NaN;
    for (const [name] of a.props) {
      const found = compare(a.get(name)!, b.get(name) ?? null);
      if (found !== 0) return found;
    }
    return 0;
  }
  // Since PHP 8 a number and a text that is none are compared as texts.
  if (typeof a === 'string' && !isNumeric(a)) return a === textOf(b) ? 0 : a < textOf(b) ? -1 : 1;
  if (typeof b === 'string' && !isNumeric(b)) return b === textOf(a) ? 0 : textOf(a) < b ? -1 : 1;
  return order(numberOf(a), numberOf(b));
}
const overflows = (text: string) => /^-?\d{19,}$/.test(text) && !isInt(parsed(text));
function order(x: Int | Float, y: Int | Float): number {
  const isExact = isInt(x) && isInt(y);
  const a = isExact ? x : plainNumber(x);
  const b = isExact ? y : plainNumber(y);
  return a < b ? -1 : a > b ? 1 : a === b ? 0 : NaN;
}
export const equal = (a: Value, b: Value): boolean => a === b || compare(a, b) === 0;

export function typeName(value: Value): string {
  if (value === null) return 'null';
  if (typeof value === 'boolean') return 'bool';
  if (isInt(value)) return 'int';
  if (typeof value === 'string') return 'string';
  if (value instanceof Float) return 'float';
  return value instanceof PhpArray ? 'array' : value.class_.name;
}
