/**
 * Template functions: Go's built-ins and those that the Docker CLI adds (docker/cli: templates/templates.go).
 * A function throws a plain Error with Go's message, and exec.ts adds the location.
 */
import { wordTable } from '../../base/index.ts';
import { compareText } from '../strings.ts';
import { sprintf } from './printf.ts';
import {
  GoDuration,
  KEY_TYPE,
  isGoObject,
  isMap,
  isTrue,
  printArgument,
  printValue,
  sortedKeys,
  toJsonText,
  typeName,
} from './values.ts';

export type TemplateFunction = (...args: readonly unknown[]) => unknown;

/** An error from a template function; the executor adds the location and function name. */
export class FunctionError extends Error {
  override readonly name = 'FunctionError';
}

const text = (value: unknown): string => {
  if (typeof value === 'string') return value;
  throw new FunctionError(`wrong type for value; expected string; got ${typeName(value)}`);
};
const whole = (value: unknown): number => {
  if (typeof value === 'number') return value;
  throw new FunctionError(`wrong type for value; expected int; got ${typeName(value)}`);
};

const TEXT_MAX = 1 << 24;
const OVERFLOW = 'strings: Repeat output length overflow';

function blanks(count: unknown): string {
  const number = Math.trunc(whole(count));
  if (number < 0) throw new FunctionError('strings: negative Repeat count');
  if (!(number <= TEXT_MAX)) throw new FunctionError(OVERFLOW);
  return ' '.repeat(number);
}

/** Concatenates operands, with a space between two when neither is a string, like Go's `fmt.Sprint`. */
function sprint(args: readonly unknown[]): string {
  let out = '';
  args.forEach((arg, i) => {
    if (i > 0 && typeof arg !== 'string' && typeof args[i - 1] !== 'string') out += ' ';
    out += printArgument(arg);
  });
  return out;
}

function length(value: unknown): number {
  if (typeof value === 'string') return [...value].length;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length;
  if (isMap(value)) return Object.keys(value).length;
  if (value === null || value === undefined) throw new FunctionError('len of nil pointer');
  throw new FunctionError(`len of type ${typeName(value)}`);
}

function index(item: unknown, ...keys: readonly unknown[]): unknown {
  let value = item;
  for (const key of keys) {
    if (Array.isArray(value)) {
      if (typeof key !== 'number')
        throw new FunctionError(`cannot index slice/array with type ${typeName(key)}`);
      if (key < 0 || key >= value.length) throw new FunctionError(`index out of range: ${key}`);
      value = value[key];
    } else if (isMap(value)) {
      const keyType = (value as { [KEY_TYPE]?: string })[KEY_TYPE];
      if (typeof key !== 'string' || keyType)
        throw new FunctionError(
          `value has type ${typeName(key)}; should be ${keyType ?? 'string'}`,
        );
      // A map of strings, such as labels, returns an empty string for a missing key.
      const zero = Object.values(value).every((item) => typeof item === 'string') ? '' : undefined;
      value = Object.hasOwn(value, key) ? value[key] : zero;
    } else if (value === null || value === undefined) {
      throw new FunctionError('index of untyped nil');
    } else {
      throw new FunctionError(`can't index item of type ${typeName(value)}`);
    }
  }
  return value;
}

function slice(item: unknown, from?: unknown, to?: unknown): unknown {
  const start = from === undefined ? 0 : whole(from);
  if (typeof item !== 'string' && !Array.isArray(item))
    throw new FunctionError(`can't slice item of type ${typeName(item)}`);
  const end = to === undefined ? item.length : whole(to);
  if (start < 0 || start > item.length) throw new FunctionError(`index out of range: ${start}`);
  if (end < 0 || end > item.length) throw new FunctionError(`index out of range: ${end}`);
  return item.slice(start, end);
}

const scalar = (value: unknown): string | number | boolean | null => {
  if (value instanceof GoDuration) return value.nanoseconds;
  if (value === undefined || value === null) return null;
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  throw new FunctionError('non-comparable type for comparison');
};

function equal(a: unknown, b: unknown): boolean {
  const left = scalar(a);
  const right = scalar(b);
  if (left !== null && right !== null && typeof left !== typeof right)
    throw new FunctionError('incompatible types for comparison');
  return left === right;
}

function less(a: unknown, b: unknown): boolean {
  const left = scalar(a);
  const right = scalar(b);
  if (typeof left !== typeof right) throw new FunctionError('incompatible types for comparison');
  if (typeof left === 'string') return compareText(left, right as string) < 0;
  if (typeof left === 'number') return left < (right as number);
  throw new FunctionError('invalid type for comparison');
}

const ESCAPES: Readonly<Record<string, string>> = wordTable({
  '"': '&#34;',
  "'": '&#39;',
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
});

const GO_FUNCTIONS: Readonly<Record<string, TemplateFunction>> = wordTable({
  len: length,
  index,
  slice,
  not: (value) => !isTrue(value),
  print: (...args) => sprint(args),
  println: (...args) => `${args.map(printArgument).join(' ')}\n`,
  printf: (format, ...args) => sprintf(text(format), args),
  html: (...args) => sprint(args).replace(/["'&<>]/g, (ch) => ESCAPES[ch]!),
  js: (...args) => JSON.stringify(sprint(args)).slice(1, -1).replace(/'/g, "\\'"),
  urlquery: (...args) => encodeURIComponent(sprint(args)).replace(/%20/g, '+'),
  eq: (first, ...others) => {
    if (others.length === 0) throw new FunctionError('missing argument for comparison');
    return others.some((other) => equal(first, other));
  },
  ne: (a, b) => !equal(a, b),
  lt: (a, b) => less(a, b),
  le: (a, b) => less(a, b) || equal(a, b),
  gt: (a, b) => !less(a, b) && !equal(a, b),
  ge: (a, b) => !less(a, b),
  call: () => {
    throw new FunctionError('non-function of type string');
  },
});

const DOCKER_FUNCTIONS: Readonly<Record<string, TemplateFunction>> = wordTable({
  json: (value) => toJsonText(value),
  split: (value, separator) => text(value).split(text(separator)),
  join: (list, separator) => {
    if (!Array.isArray(list))
      throw new FunctionError(`wrong type for value; expected []string; got ${typeName(list)}`);
    const between = text(separator);
    if (between.length * list.length > TEXT_MAX) throw new FunctionError(OVERFLOW);
    return list.map((item) => printValue(item)).join(between);
  },
  title: (value) =>
    text(value).replace(
      /(^|[^\p{L}\p{Nd}_'])(\p{L})/gu,
      (_all, before: string, first: string) => before + first.toUpperCase(),
    ),
  lower: (value) => text(value).toLowerCase(),
  upper: (value) => text(value).toUpperCase(),
  pad: (value, before, after) => {
    const source = text(value);
    return source === '' ? '' : blanks(before) + source + blanks(after);
  },
  truncate: (value, count) => text(value).slice(0, Math.max(0, whole(count))),
});

/** The `join` of Docker 29, which also takes nil, and a map's values in sorted order. */
export const joinElements: TemplateFunction = (items, separator) => {
  const list = isMap(items)
    ? Object.values(items).map(printValue).sort(compareText)
    : (items ?? []);
  if (!Array.isArray(list)) throw new FunctionError(`expected slice, got ${typeName(list)}`);
  return DOCKER_FUNCTIONS['join']!(list, separator);
};

/** All template functions, as used for data rows (table headers have their own set). */
export const FUNCTIONS: ReadonlyMap<string, TemplateFunction> = new Map([
  ...Object.entries(GO_FUNCTIONS),
  ...Object.entries(DOCKER_FUNCTIONS),
]);

/**
 * Template functions for rendering a table's header row. Here, Docker's functions return the column title
 * unchanged.
 */
export const HEADER_FUNCTIONS: ReadonlyMap<string, TemplateFunction> = new Map([
  ...Object.entries(GO_FUNCTIONS),
  ...Object.keys(DOCKER_FUNCTIONS).map((name): [string, TemplateFunction] => [
    name,
    (value) => value,
  ]),
]);

/**
 * Function names that the template parser accepts: the regular functions, plus `and` and `or`, which evaluate
 * their arguments lazily.
 */
export const FUNCTION_NAMES: ReadonlySet<string> = new Set([...FUNCTIONS.keys(), 'and', 'or']);

/** The items of a `range` with their keys; undefined if the value is not iterable. */
export function rangeItems(value: unknown): readonly (readonly [unknown, unknown])[] | undefined {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value.map((item, i): [unknown, unknown] => [i, item]);
  if (isGoObject(value) || !isMap(value)) return undefined;
  const map = value;
  return sortedKeys(map).map((key): [unknown, unknown] => [key, map[key]]);
}
