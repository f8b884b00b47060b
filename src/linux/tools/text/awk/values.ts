/**
 * awk's value types: numbers, strings, and input text, which is treated as a number if it looks like one.
 */
import { toRadix } from '../../../../lib/base/index.ts';
import { formatFloat, checkedLength } from '../../../shell/index.ts';

/** Text from the input that looks like a number (POSIX: a numeric string). */
export class LooksNumeric {
  readonly text: string;
  readonly value: number;

  constructor(text: string, value: number) {
    this.text = text;
    this.value = value;
  }
}

/** An awk value. `undefined` is the value of a variable that has never been set. */
export type Value = number | string | LooksNumeric | undefined;

/** A variable: a scalar, or an array once it is first used as one. */
export class Cell {
  value: Value;
  array: Map<string, Value> | undefined;
  /**
   * For a function parameter that was passed an unset variable: that variable. If the function uses the
   * parameter as an array, the caller's variable becomes the same array.
   */
  origin: Cell | undefined;

  elements(): Map<string, Value> {
    if (!this.array) this.array = this.origin ? this.origin.elements() : new Map<string, Value>();
    return this.array;
  }
}

/** The number syntax that C's strtod accepts. */
const NUMBER =
  /^\s*([-+]?)(?:(0x[0-9a-f]+)|((?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?)|(inf)(?:inity)?|nan)/i;
const DECIMAL = /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/;

function leadingNumber(text: string): number {
  const match = NUMBER.exec(text);
  if (!match) return 0;
  const size = match[4] ? Infinity : Number(match[2] ?? match[3] ?? NaN);
  return match[1] === '-' ? -size : size;
}

export function fromInput(text: string, wide: boolean): Value {
  const match = (wide ? NUMBER : DECIMAL).exec(text);
  if (match && text.slice(match[0].length).trim() === '') {
    return new LooksNumeric(text, leadingNumber(text));
  }
  return text;
}

export function toNumber(value: Value): number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return leadingNumber(value);
  return value === undefined ? 0 : value.value;
}

export function toText(value: Value, format: string, wide: boolean): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value !== 'number') return value.text;
  if (Number.isInteger(value)) {
    // mawk uses %d for 32-bit integers and CONVFMT or OFMT for larger ones; BusyBox uses %lld.
    if (Math.abs(value) < (wide ? 2 ** 63 : 2 ** 31))
      return wide ? BigInt(value).toString() : String(value);
  }
  return formatAwk(format, [value], wide);
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'number') return value !== 0;
  if (typeof value === 'string') return value !== '';
  return value !== undefined && value.value !== 0;
}

export function compareValues(a: Value, b: Value, format: string, wide: boolean): number {
  if (typeof a !== 'string' && typeof b !== 'string') {
    const x = toNumber(a);
    const y = toNumber(b);
    return x < y ? -1 : x > y ? 1 : 0;
  }
  const x = toText(a, format, wide);
  const y = toText(b, format, wide);
  return x < y ? -1 : x > y ? 1 : 0;
}

const SPECIFICATION = /%([-+ #0]*)(\*|\d+)?(?:\.(\*|\d+)?)?[hlLqjzt]*([\s\S])?/g;

/**
 * A printf error in mawk, such as too few arguments. mawk prints the text formatted so far before the error
 * message.
 */
export class FormatFault extends Error {
  readonly written: string;

  constructor(message: string, written: string) {
    super(message);
    this.written = written;
  }
}

/** printf and sprintf. */
export function formatAwk(format: string, args: readonly Value[], wide: boolean): string {
  let next = 0;
  let text = '';
  let from = 0;
  for (const match of format.matchAll(SPECIFICATION)) {
    text += format.slice(from, match.index);
    from = match.index + match[0].length;
    const piece = converted(match, () => args[next++], wide);
    if (!wide && match[4] !== '%') {
      if (next > args.length) throw new FormatFault('not enough arguments passed to', text);
      if (piece === undefined) {
        throw new FormatFault(`improper conversion(number ${next}) in`, text);
      }
    }
    text += piece ?? match[0];
  }
  return text + format.slice(from);
}

/** Formats one conversion; undefined if its letter is unknown. */
function converted(match: RegExpExecArray, next: () => Value, wide: boolean): string | undefined {
  const [whole, flagText, widthText, precisionText, letter] = match;
  if (letter === '%') return '%';
  let flags = flagText!;
  let width = widthText === '*' ? toNumber(next()) : Number(widthText ?? 0);
  if (width < 0) {
    flags += '-';
    width = -width;
  }
  const dot = /\.(\*|\d*)[hlLqjzt]*[\s\S]?$/.test(whole);
  const precision = !dot
    ? undefined
    : precisionText === '*'
      ? toNumber(next())
      : Number(precisionText ?? 0);
  const value = next();
  const text = letter === undefined ? undefined : convert(letter, value, flags, precision, wide);
  return text === undefined ? undefined : padded(text, flags, width, letter!, precision);
}

function convert(
  letter: string,
  value: Value,
  flags: string,
  precision: number | undefined,
  wide: boolean,
): string | undefined {
  switch (letter) {
    case 's':
      return toText(value, '%.6g', wide).slice(0, precision);
    case 'c':
      return typeof value === 'number'
        ? String.fromCharCode(Math.trunc(value) & 255)
        : toText(value, '%.6g', wide).slice(0, 1);
    case 'd':
    case 'i':
      return integer(toNumber(value), flags, precision);
    case 'u':
    case 'o':
    case 'x':
    case 'X': {
      const number = toNumber(value);
      const whole = Number.isFinite(number) ? BigInt(Math.trunc(number)) : 0n;
      const radix = letter === 'o' ? 8 : letter === 'u' ? 10 : 16;
      let text = toRadix(BigInt.asUintN(64, whole), radix).padStart(
        checkedLength(precision ?? 0),
        '0',
      );
      if (flags.includes('#') && whole !== 0n) text = (radix === 8 ? '0' : '0x') + text;
      return letter === 'X' ? text.toUpperCase() : text;
    }
    case 'e':
    case 'E':
    case 'f':
    case 'F':
    case 'g':
    case 'G':
      return formatFloat(toNumber(value), letter, flags, precision ?? 6);
    default:
      return undefined;
  }
}

function integer(value: number, flags: string, precision: number | undefined): string {
  if (!Number.isFinite(value)) {
    return Number.isNaN(value) ? 'nan' : value > 0 ? '9223372036854775807' : '-9223372036854775808';
  }
  const whole = BigInt(Math.trunc(value));
  const body = (whole < 0n ? -whole : whole)
    .toString()
    .padStart(checkedLength(precision ?? 0), '0');
  return (whole < 0n ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '') + body;
}

function padded(
  text: string,
  flags: string,
  width: number,
  letter: string,
  precision: number | undefined,
): string {
  if (text.length >= checkedLength(width)) return text;
  if (flags.includes('-')) return text.padEnd(width);
  const zeros = flags.includes('0') && !'sc'.includes(letter);
  if (!zeros || (precision !== undefined && 'diuoxX'.includes(letter))) return text.padStart(width);
  const sign = /^[-+ ]?(?:0[xX])?/.exec(text)![0];
  return sign + text.slice(sign.length).padStart(width - sign.length, '0');
}
