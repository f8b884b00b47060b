/**
 * Go's `strconv`: conversion between strings and numbers, with Go's errors. Integers are JavaScript numbers,
 * so above 2^53 they lose their last digits; range checks happen before that.
 */
import { goQuote } from './quote.ts';

/** Go's error for a string that is not a valid value. */
export interface NumberFlaw {
  readonly message: string;
}

function flaw(parser: string, text: string, why: 'invalid syntax' | 'value out of range') {
  return { message: `strconv.${parser}: parsing ${goQuote(text)}: ${why}` };
}

/** Underscores may appear between digits, or between a base prefix and a digit. */
const INTEGER =
  /^([+-]?)(0[xX](?:_?[\da-fA-F])+|0[bB](?:_?[01])+|0[oO]?(?:_?[0-7])+|0|[1-9](?:_?\d)*)$/;

/** The base for parsing an integer; 0 means that the number's prefix determines it. */
export type Base = 0 | 10;

function integer(parser: string, text: string, bits: number, base: Base): number | NumberFlaw {
  const isSigned = parser !== 'ParseUint';
  const plain =
    base === 0 ? text : /^[+-]?\d+$/.test(text) ? text.replace(/^([+-]?)0+(?=\d)/, '$1') : '';
  const [, sign = '', digits] = INTEGER.exec(plain) ?? [];
  if (digits === undefined || (!isSigned && sign !== ''))
    return flaw(parser, text, 'invalid syntax');
  const size = BigInt(
    digits
      .replaceAll('_', '')
      .toLowerCase()
      .replace(/^0(?=\d)/, '0o'),
  );
  const value = sign === '-' ? -size : size;
  const limit = 1n << BigInt(isSigned ? bits - 1 : bits);
  if (value >= limit || value < (isSigned ? -limit : 0n))
    return flaw(parser, text, 'value out of range');
  return Number(value);
}

/** Parses a signed integer, like Go's `strconv.ParseInt`. */
export function parseInteger(text: string, base: Base, bits = 64): number | NumberFlaw {
  return integer('ParseInt', text, bits, base);
}

/** Parses an unsigned integer, like Go's `strconv.ParseUint`. */
export function parseUnsigned(text: string, base: Base, bits = 64): number | NumberFlaw {
  return integer('ParseUint', text, bits, base);
}

/** Parses a decimal integer, like Go's `strconv.Atoi`. */
export function parseAtoi(text: string): number | NumberFlaw {
  return integer('Atoi', text, 64, 10);
}

const TRUE: readonly string[] = ['1', 't', 'T', 'true', 'TRUE', 'True'];
const FALSE: readonly string[] = ['0', 'f', 'F', 'false', 'FALSE', 'False'];

/** Parses a boolean, like Go's `strconv.ParseBool`. */
export function parseBoolean(text: string): boolean | NumberFlaw {
  if (TRUE.includes(text)) return true;
  return FALSE.includes(text) ? false : flaw('ParseBool', text, 'invalid syntax');
}

/** `strconv.ParseFloat(text, 64)`, without hexadecimal floats. */
export function parseFloat64(text: string): number | NumberFlaw {
  const special = /^([+-]?)(?:inf(?:inity)?|(nan))$/i.exec(text);
  if (special) return special[2] ? NaN : special[1] === '-' ? -Infinity : Infinity;
  if (!/^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/.test(text))
    return flaw('ParseFloat', text, 'invalid syntax');
  const value = Number(text);
  return Number.isFinite(value) ? value : flaw('ParseFloat', text, 'value out of range');
}

function goExponent(text: string): string {
  const [mantissa, exponent] = text.split('e') as [string, string];
  return `${mantissa}e${exponent[0]!}${exponent.slice(1).padStart(2, '0')}`;
}

/**
 * Formats a float64 as Go's `%v` does: with the fewest digits that identify it uniquely, and with an exponent
 * for `1e+06` and above.
 */
export function formatFloat(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  if (Object.is(value, -0)) return '-0';
  if (value === 0) return '0';
  const scientific = value.toExponential();
  const exponent = Number(scientific.slice(scientific.indexOf('e') + 1));
  return exponent < -4 || exponent >= 6 ? goExponent(scientific) : String(value);
}

/** Go's `%.<precision>g` for numbers of ordinary size. */
export function formatSignificant(value: number, precision: number): string {
  if (value === 0) return '0';
  const text = value.toPrecision(precision);
  const mark = text.indexOf('e');
  if (mark < 0) return text.includes('.') ? text.replace(/\.?0+$/, '') : text;
  return goExponent(text.slice(0, mark).replace(/\.?0+$/, '') + text.slice(mark));
}
