/**
 * Values as SQLite keeps them (datatype3.html): each value has a type of its own, a column only prefers one.
 * Types here are the preference: `bigint` for INTEGER and NUMERIC, `double precision`, `text`,
 * and `unknown` for none.
 */
import { compareTexts } from './collation.ts';
import { isNumber, kindOf } from './kinds.ts';
import type { SqlValue } from './statements.ts';

/** Begins the text that stands for bytes; no text of a program can hold half a pair. */
const BLOB = '\ud800';

export const isBlob = (value: SqlValue): value is string =>
  typeof value === 'string' && value.startsWith(BLOB);
export const blobOf = (bytes: Iterable<number>): string => {
  let text = BLOB;
  for (const byte of bytes) text += String.fromCharCode(byte);
  return text;
};
export const bytesOfBlob = (blob: string): Uint8Array =>
  Uint8Array.from(blob.slice(1), (letter) => letter.charCodeAt(0));

const NUMBER = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?\s*$/i;
const BEGIN = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/i;
/** Whole numbers beyond the host's stay texts of digits. */
const LARGE = /^-?\d{16,19}$/;
const isLarge = (value: SqlValue) => typeof value === 'string' && LARGE.test(value);

/** The number at the beginning of a value: 0 without one. */
export function sqliteNumber(value: SqlValue): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'boolean') return Number(value);
  return isBlob(value) ? 0 : Number(BEGIN.exec(value ?? '')?.[0] ?? 0);
}

/** Fifteen digits, and always a point: `2.0`, `1.0e+20`. */
function realText(value: number): string {
  if (!Number.isFinite(value)) return value > 0 ? 'Inf' : '-Inf';
  const short = Number(value.toPrecision(15));
  const size = Math.abs(short);
  if (size !== 0 && (size >= 1e15 || size < 1e-4)) {
    const [digits = '', power = ''] = short.toExponential().split('e');
    const whole = digits.includes('.') ? digits : `${digits}.0`;
    return `${whole}e${power[0]}${power.slice(1).padStart(2, '0')}`;
  }
  return Number.isInteger(short) ? `${short}.0` : String(short);
}

const isReal = (value: SqlValue, type: string): value is number =>
  typeof value === 'number' && (kindOf(type) === 'float' || !Number.isInteger(value));

/** As `||` and text functions see it. */
export function sqliteText(value: SqlValue, type = 'unknown'): string {
  if (value === null) return '';
  if (typeof value === 'string') return isBlob(value) ? value.slice(1) : value;
  return isReal(value, type) ? realText(value) : String(Number(value));
}

/** A value as a column of that type keeps it. */
export function sqliteStored(given: SqlValue, type: string, from = 'unknown'): SqlValue {
  const value = typeof given === 'boolean' ? Number(given) : given;
  if (value === null || isBlob(value)) return value;
  if (kindOf(type) === 'text') return sqliteText(value, from);
  if (!isNumber(type) || typeof value === 'number' || !NUMBER.test(value)) return value;
  return LARGE.test(value) && !Number.isSafeInteger(Number(value)) ? value : Number(value);
}

export function sqliteCast(given: SqlValue, type: string, from: string): SqlValue {
  const kind = kindOf(type);
  if (kind === 'text') return sqliteText(given, from);
  if (kind === 'float') return sqliteNumber(given);
  if (kind !== 'whole') return given;
  return isLarge(given) ? given : Math.trunc(sqliteNumber(given));
}

/** `integer`, `real`, `text`, `blob`, `null` */
export function sqliteTypeOf(value: SqlValue, type: string): string {
  if (value === null) return 'null';
  if (isBlob(value)) return 'blob';
  if (typeof value === 'string') return isNumber(type) && isLarge(value) ? 'integer' : 'text';
  return isReal(value, type) ? 'real' : 'integer';
}

/** A value that is the same for all that are equal. */
export const sqliteKey = (value: SqlValue): string | number =>
  typeof value === 'boolean' ? Number(value) : (value ?? '');

const rank = (value: SqlValue) => (typeof value === 'string' ? (isBlob(value) ? 2 : 1) : 0);

/** Numbers before texts before bytes. A text beside a column of numbers is read as a number, if it is one. */
export function sqliteComparer(left: string, right: string) {
  const hasNumbers = isNumber(left) || isNumber(right);
  const isFolded = /nocase/.test(left + right);
  const meant = (value: SqlValue) =>
    hasNumbers && typeof value === 'string' && NUMBER.test(value) ? Number(value) : value;
  return (one: SqlValue, other: SqlValue): number => {
    const a = meant(one);
    const b = meant(other);
    const order = rank(a) - rank(b);
    if (order !== 0) return order;
    if (typeof a === 'string' && typeof b === 'string')
      return isFolded
        ? compareTexts(a.toLowerCase(), b.toLowerCase(), 'bytes')
        : compareTexts(a, b, 'bytes');
    return Number(a) - Number(b);
  };
}
