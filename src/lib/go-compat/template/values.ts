/**
 * Go values as templates see them, and their fmt formatting. JSON data represents Go's maps, slices and
 * scalars. A `GoObject` represents a struct (or a formatter with methods); `GoDuration`, `GoTime` and
 * `GoFileMode` represent those types, and a Uint8Array represents `[]byte`. undefined is a missing value
 * (`<no value>`), and null is nil.
 */
import { toBase64 } from '../../base/index.ts';
import { formatDuration } from '../duration.ts';
import { escapeHtml, goJsonString } from '../json-text.ts';
import { formatFloat } from '../numbers.ts';
import { compareText } from '../strings.ts';

/** A struct or an object with methods. `get` returns NO_FIELD for an unknown name. */
export interface GoObject {
  readonly goType: string;
  get(name: string): unknown;
  /** Returns the value that the template function `json` prints for this object. */
  toJson(): unknown;
  /** True if the Go type has its own JSON marshaler, whose output escapes HTML characters. */
  readonly escapesHtml?: true;
  /** The struct's field values in order, which a template prints for `{{.}}`. */
  values(): readonly unknown[];
  readonly isGoObject: true;
  /** A nil pointer: it prints as `<nil>` and has no fields. */
  readonly isNil?: true;
  /** Set if the object is behind a pointer: the address that is printed when it is nested in another value. */
  readonly address?: string | undefined;
  /** The result of the Go type's `String()` method, if it has one. */
  readonly text?: string | undefined;
}

export const NO_FIELD: unique symbol = Symbol('no field');

export function isGoObject(value: unknown): value is GoObject {
  return typeof value === 'object' && value !== null && 'isGoObject' in value;
}

/** A value of Go's `time.Duration` type. */
export class GoDuration {
  readonly nanoseconds: number;

  constructor(nanoseconds: number) {
    this.nanoseconds = nanoseconds;
  }
}

/** The permissions of a regular file, as a value of Go's `os.FileMode` type. */
export class GoFileMode {
  readonly bits: number;

  constructor(bits: number) {
    this.bits = bits;
  }
  toString(): string {
    const letter = (ch: string, i: number) => ((this.bits >> (8 - i)) & 1 ? ch : '-');
    return `-${'rwxrwxrwx'.split('').map(letter).join('')}`;
  }
}

/** A value of Go's `time.Time` type, kept as RFC 3339 text in UTC. */
export class GoTime {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
  /** Formats the time like Go's `Time.String()`. */
  toString(): string {
    return goTimeText(this.text);
  }
}

/** Formats `2006-01-02T15:04:05.123Z` like Go's `Time.String()`: `2006-01-02 15:04:05.123 +0000 UTC`. */
export function goTimeText(rfc3339: string): string {
  const match = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)(\.\d+)?Z$/.exec(rfc3339);
  if (!match) return rfc3339;
  const fraction = (match[3] ?? '').replace(/\.?0+$/, '');
  return `${match[1]!} ${match[2]!}${fraction} +0000 UTC`;
}

/** True for a Go map, which is represented as a plain JSON object. */
export function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return (
    typeof value === 'object' &&
    value !== null &&
    !Array.isArray(value) &&
    !isGoObject(value) &&
    !(value instanceof GoDuration) &&
    !(value instanceof GoTime) &&
    !(value instanceof GoFileMode) &&
    !(value instanceof Uint8Array)
  );
}

/** The property that holds the Go type of a map's keys, if a string can't index the map. */
export const KEY_TYPE: unique symbol = Symbol('key type');

/** Nil slices and maps, which print as empty but encode as null in JSON. */
export const NIL_LIST: readonly unknown[] = Object.freeze([]);
export const NIL_MAP: Readonly<Record<string, unknown>> = Object.freeze({});

/** A map's keys in sorted order, which is how Go's templates and `fmt` iterate over them. */
export function sortedKeys(map: Readonly<Record<string, unknown>>): string[] {
  return Object.keys(map).sort(compareText);
}

/** Formats a value that a template prints. Pointers are dereferenced once. */
export function printValue(value: unknown): string {
  if (value === undefined || value === null) return '<nil>';
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return printNumber(value);
  if (typeof value === 'boolean') return String(value);
  if (value instanceof GoDuration) return formatDuration(value.nanoseconds);
  if (value instanceof GoTime || value instanceof GoFileMode) return value.toString();
  if (value instanceof Uint8Array) return `[${value.join(' ')}]`;
  if (Array.isArray(value)) return `[${value.map(printInside).join(' ')}]`;
  if (isGoObject(value) && value.isNil) return '<nil>';
  if (isGoObject(value)) return value.text ?? `{${value.values().map(printInside).join(' ')}}`;
  if (isMap(value)) {
    const map = value;
    return `map[${sortedKeys(map)
      .map((key) => `${key}:${printInside(map[key])}`)
      .join(' ')}]`;
  }
  return '<nil>';
}

/** Formats an element of a slice, map or struct. As in Go, a nested pointer prints as its address. */
function printInside(value: unknown): string {
  const pointer = isGoObject(value) && value.text === undefined && value.address;
  return pointer ? pointer : printValue(value);
}

/** Formats a template function's argument like Go's `%v`. A pointer to a struct prints as `&{...}`. */
export function printArgument(value: unknown): string {
  const isPointer = isGoObject(value) && value.text === undefined && value.address !== undefined;
  return `${isPointer ? '&' : ''}${printValue(value)}`;
}

/**
 * Formats a number in plain decimal notation. Very large and very small numbers get an exponent instead, as
 * with Go's `%v`.
 */
export function printNumber(value: number): string {
  const size = Math.abs(value);
  const isPlain = Number.isInteger(value) || size >= 1e-4;
  return isPlain && size < 1e21 ? String(value) : formatFloat(value);
}

/** Go's truthiness (non-empty values), for `if`, `and` and `or`. */
export function isTrue(value: unknown): boolean {
  if (value === undefined || value === null) return false;
  if (typeof value === 'string') return value !== '';
  if (typeof value === 'number') return value !== 0;
  if (typeof value === 'boolean') return value;
  if (value instanceof GoDuration) return value.nanoseconds !== 0;
  if (value instanceof GoFileMode) return value.bits !== 0;
  if (Array.isArray(value) || value instanceof Uint8Array) return value.length > 0;
  if (isMap(value)) return Object.keys(value).length > 0;
  return !(isGoObject(value) && value.isNil);
}

/** JSON as Go's encoder writes it without HTML escapes: maps sorted, structs in field order. */
export function toJsonText(value: unknown): string {
  if (value === undefined || value === null || value === NIL_LIST || value === NIL_MAP)
    return 'null';
  if (value instanceof GoDuration) return String(value.nanoseconds);
  if (value instanceof GoTime) return JSON.stringify(value.text);
  if (value instanceof GoFileMode) return String(value.bits);
  if (value instanceof Uint8Array) return JSON.stringify(toBase64(value));
  if (Array.isArray(value)) return `[${value.map(toJsonText).join(',')}]`;
  if (isGoObject(value)) {
    const text = objectJson(value.toJson());
    return value.escapesHtml ? escapeHtml(text) : text;
  }
  if (typeof value === 'string') return goJsonString(value);
  if (isMap(value)) {
    const map = value;
    const parts = sortedKeys(map).map((key) => `${goJsonString(key)}:${toJsonText(map[key])}`);
    return `{${parts.join(',')}}`;
  }
  return JSON.stringify(value);
}

/** Encodes a struct, keeping its fields in the given order. */
function objectJson(value: unknown): string {
  if (!isMap(value)) return toJsonText(value);
  const parts = Object.entries(value).map(
    ([key, item]) => `${goJsonString(key)}:${toJsonText(item)}`,
  );
  return `{${parts.join(',')}}`;
}

/** The name of a value's type as reflect prints it. */
export function typeName(value: unknown): string {
  if (isGoObject(value)) return value.goType;
  if (typeof value === 'string') return 'string';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float64';
  if (typeof value === 'boolean') return 'bool';
  if (value instanceof GoDuration) return 'time.Duration';
  if (value instanceof GoTime) return 'time.Time';
  if (value instanceof GoFileMode) return 'fs.FileMode';
  if (value instanceof Uint8Array) return '[]uint8';
  if (Array.isArray(value)) return '[]interface {}';
  if (isMap(value)) return 'map[string]interface {}';
  return '<nil>';
}
