/**
 * Codecs, which decode one type of project value from the tree (go-viper/mapstructure with compose-go's
 * types) and print it as YAML and JSON.
 */
import { GoFloat, parseAtoi, type GoOutput } from '../../../../lib/go-compat/index.ts';
import { ValueError } from '../../value-error.ts';
import { toBoolean } from '../model/interpolate.ts';
import { goText, goType, type Tree } from '../model/tree.ts';

/** The errors collected while decoding. Each is the value's path in single quotes, followed by the message. */
export interface Flaws {
  readonly found: string[];
  warn(text: string): void;
}

export interface Codec<T = unknown> {
  /**
   * The Go zero value, used when the Compose file doesn't set the field. If there is no zero value, the field
   * stays absent.
   */
  readonly zero?: T;
  decode(value: Tree, place: string, flaws: Flaws): T | undefined;
  /**
   * Whether Go considers the value empty, and so omits it from YAML unless the field is always printed. In
   * JSON, only non-struct values are omitted this way.
   */
  isZero(value: T): boolean;
  yaml(value: T): GoOutput;
  json(value: T): GoOutput;
}

/** A codec whose value type is erased, so that codecs of different types can be stored together. */
export interface AnyCodec {
  readonly zero?: unknown;
  decode(value: Tree, place: string, flaws: Flaws): unknown;
  isZero(value: never): boolean;
  yaml(value: never): GoOutput;
  json(value: never): GoOutput;
}

/** Creates a codec for values that print the same in YAML and JSON. */
export function plain<T extends GoOutput>(
  decode: Codec<T>['decode'],
  zero: T,
  isZero: (value: T) => boolean = (value) => value === zero,
): Codec<T> {
  return { decode, isZero, zero, yaml: (value) => value, json: (value) => value };
}

/** Creates a codec for values that are converted for printing, using the same conversion for YAML and JSON. */
export function printed<T>(
  decode: Codec<T>['decode'],
  isZero: (value: T) => boolean,
  print: (value: T) => GoOutput,
): Codec<T> {
  return { decode, isZero, yaml: print, json: print };
}

export function unconvertible(flaws: Flaws, place: string, type: string, value: Tree): undefined {
  flaws.found.push(`'${place}' expected type '${type}', got unconvertible type '${goType(value)}'`);
  return undefined;
}

/** Runs `read` and records any error. */
export function attempt<T>(flaws: Flaws, place: string, read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    flaws.found.push(`'${place}' ${error.message}`);
    return undefined;
  }
}

export const refused = (words: string): ValueError => new ValueError(words);

export const text: Codec<string> = plain((value, place, flaws) => {
  if (typeof value === 'string') return value;
  if (typeof value === 'number' || typeof value === 'bigint') return String(value);
  return unconvertible(flaws, place, 'string', value);
}, '');

export const bool: Codec<boolean> = plain((value, place, flaws) => {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'string')
    return attempt(flaws, place, () => toBoolean(value, (words) => flaws.warn(words)));
  return unconvertible(flaws, place, 'bool', value);
}, false);

/** Creates an integer codec. It also accepts a number written as a string, but only for signed types. */
export function integer(type: string): Codec<number> {
  return plain((value, place, flaws) => {
    if (typeof value === 'string' && !type.startsWith('u'))
      return attempt(flaws, place, () => {
        const number = parseAtoi(value);
        if (typeof number !== 'number') throw refused(number.message);
        return number;
      });
    if (typeof value !== 'number' && typeof value !== 'bigint' && !(value instanceof GoFloat))
      return unconvertible(flaws, place, type, value);
    const number = value instanceof GoFloat ? Math.trunc(value.value) : Number(value);
    if (number >= 0 || !type.startsWith('u')) return number;
    const shown = value instanceof GoFloat ? value.value.toFixed(6) : goText(value);
    flaws.found.push(`'${place}' cannot parse value as '${type}': ${shown} overflows uint`);
    return undefined;
  }, 0);
}

/** The shortest decimal that gives the same float32, so that 0.1 stays 0.1. */
export function shortFloat(value: number): number {
  const rounded = Math.fround(value);
  for (let digits = 1; digits < 10; digits++) {
    const short = Number(rounded.toPrecision(digits));
    if (Math.fround(short) === rounded) return short;
  }
  return rounded;
}

export const float32: Codec<number> = printed(
  (value, place, flaws) => {
    const number = typeof value === 'string' ? Number(value) : value;
    if (number instanceof GoFloat) return shortFloat(number.value);
    if (typeof number === 'number' && !Number.isNaN(number)) return shortFloat(number);
    if (typeof value === 'string') {
      flaws.found.push(
        `'${place}' strconv.ParseFloat: parsing ${JSON.stringify(value)}: invalid syntax`,
      );
      return undefined;
    }
    return unconvertible(flaws, place, 'float32', value);
  },
  (value) => value === 0,
  (value) => new GoFloat(value),
);
