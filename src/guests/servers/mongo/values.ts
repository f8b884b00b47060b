/**
 * Documents of MongoDB as plain data: what JSON lacks stands in it as `{ $oid }`, `{ $date }` and `{ $regex }`.
 */
import { portable } from '../../../lib/base/index.ts';

export type Value = null | boolean | number | string | readonly Value[] | Doc;
export interface Doc {
  readonly [field: string]: Value;
}

export const isDoc = (value: Value | undefined): value is Doc =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const has = (value: Value | undefined, field: string) =>
  isDoc(value) && Object.hasOwn(value, field);
/** One value, though it is written as a document. */
export const isSpecial = (value: Value | undefined): value is Doc =>
  has(value, '$oid') || has(value, '$date') || has(value, '$regex') || has(value, '$binary');
export const isPlainDoc = (value: Value | undefined): value is Doc =>
  isDoc(value) && !isSpecial(value);
export const dateOf = (value: Value | undefined): number | undefined =>
  has(value, '$date') ? Number((value as Doc)['$date']) : undefined;
export const own = (doc: Value | undefined, field: string): Value | undefined =>
  has(doc, field) ? (doc as Doc)[field] : undefined;

/** A name among other values. */
export const wordOf = (value: Value | undefined): string =>
  typeof value === 'object' || value === undefined ? '' : String(value);

export function typeName(value: Value | undefined): string {
  if (value === undefined) return 'missing';
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'double';
  if (typeof value === 'boolean') return 'bool';
  if (typeof value === 'string') return 'string';
  if (has(value, '$oid')) return 'objectId';
  if (has(value, '$date')) return 'date';
  if (has(value, '$binary')) return 'binData';
  return has(value, '$regex') ? 'regex' : 'object';
}

const RANKS = 'missing null int double string object array binData objectId bool date regex'.split(
  ' ',
);
const rankOf = (value: Value | undefined) => {
  const rank = RANKS.indexOf(typeName(value));
  return rank === 3 ? 2 : rank;
};

/** The order of all values among each other. */
export function compare(a: Value | undefined, b: Value | undefined, depth = 0): number {
  const x = rankOf(a);
  const y = rankOf(b);
  if (x !== y || depth > 100) return x - y;
  if (Array.isArray(a) && Array.isArray(b)) {
    for (const [i, item] of (a as readonly Value[]).entries()) {
      const order = i < b.length ? compare(item, b[i] as Value, depth + 1) : 1;
      if (order !== 0) return order;
    }
    return a.length - b.length;
  }
  if (isDoc(a) && isDoc(b)) {
    const mine = Object.entries(a);
    const theirs = Object.entries(b);
    for (const [i, [name, value]] of mine.entries()) {
      const other = theirs[i];
      if (!other) return 1;
      if (name !== other[0]) return name < other[0] ? -1 : 1;
      const order = compare(value, other[1], depth + 1);
      if (order !== 0) return order;
    }
    return mine.length - theirs.length;
  }
  if (a === b) return 0;
  if (Number.isNaN(a) || Number.isNaN(b)) return Number(Number.isNaN(b)) - Number(Number.isNaN(a));
  return (a as number) < (b as number) ? -1 : 1;
}
export const isSame = (a: Value | undefined, b: Value | undefined) => compare(a, b) === 0;

/** What the server refuses, with its own number. */
export class MongoError extends Error {
  readonly code: number;
  readonly codeName: string;

  constructor(code: number, codeName: string, message: string) {
    super(message);
    this.code = code;
    this.codeName = codeName;
  }
}
export const badValue = (text: string) => new MongoError(2, 'BadValue', text);
export const NOT_IMPLEMENTED = 238;
export const notSimulated = (what: string) =>
  new MongoError(NOT_IMPLEMENTED, 'NotImplemented', `not simulated: ${what}`);

const STEPS_MAX = 100;
export function stepsOf(path: string): string[] {
  const steps = path.split('.');
  if (steps.length > STEPS_MAX) throw badValue('FieldPath is too long');
  return steps;
}

/** All that a path leads to: lists are gone through. */
export function reached(
  value: Value | undefined,
  steps: readonly string[],
  at = 0,
): (Value | undefined)[] {
  if (at === steps.length) return [value];
  const step = steps[at]!;
  if (Array.isArray(value)) {
    const list = value as readonly Value[];
    const direct = /^\d+$/.test(step) ? reached(list[Number(step)], steps, at + 1) : [];
    return [...direct, ...list.filter(isPlainDoc).flatMap((item) => reached(item, steps, at))];
  }
  return isPlainDoc(value) ? reached(own(value, step), steps, at + 1) : [undefined];
}

/** The document with something else at that place; `undefined` takes it away. */
export function changed(
  value: Value | undefined,
  steps: readonly string[],
  change: (old: Value | undefined) => Value | undefined,
  at = 0,
): Value | undefined {
  if (at === steps.length) return change(value);
  const step = steps[at]!;
  if (Array.isArray(value)) {
    if (!/^\d+$/.test(step))
      throw new MongoError(28, 'PathNotViable', `Cannot create field '${step}' in element`);
    const list = [...(value as readonly Value[])];
    const next = changed(list[Number(step)], steps, change, at + 1);
    while (list.length < Number(step) && list.length < 10_000) list.push(null);
    list[Number(step)] = next ?? null;
    return list;
  }
  if (value !== undefined && !isPlainDoc(value))
    throw new MongoError(28, 'PathNotViable', `Cannot create field '${step}' in element`);
  const next = changed(own(value, step), steps, change, at + 1);
  if (next === undefined) {
    if (value === undefined) return undefined;
    return Object.fromEntries(Object.entries(value).filter(([name]) => name !== step));
  }
  return withField(value ?? {}, step, next);
}

/** Fields may be named like anything. */
export function withField(doc: Doc, name: string, value: Value): Doc {
  const next: Record<string, Value> = { ...doc };
  Object.defineProperty(next, name, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  });
  return next;
}

export function patternOf(source: string, options: string): RegExp {
  try {
    return new RegExp(portable(source), options.replace(/[^imsu]/g, ''));
  } catch {
    throw badValue(`Regular expression is invalid: ${source}`);
  }
}
