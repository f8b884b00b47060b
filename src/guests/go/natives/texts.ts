/** Of `strings`, `strconv` and `unicode`. */
import {
  checkReplace,
  checkText,
  fromRadix,
  joinChecked,
  toRadix,
} from '../../../lib/base/index.ts';
import { goQuote, goQuoteRune, goUnquote, parseFloat64 } from '../../../lib/go-compat/index.ts';
import type { Native } from '../native.ts';
import { formatFloat } from './floats.ts';
import { fromBytes, toBytes } from '../sources.ts';
import { runesOf, encodeRune, runeAt, RUNE_ERROR, width } from '../runes.ts';
import { itemsOf, sliceOf, type GoSlice } from '../values.ts';
import type { Vm } from '../vm.ts';

const SPACES = /[\t\n\v\f\r ]+/;
const isAscii = (text: string) => !/[\x80-\xff]/.test(text);

/** Blanks of other scripts count too. */
const inText = (text: string, work: (text: string) => string): string =>
  isAscii(text) ? work(text) : toBytes(work(fromBytes(text)));

function split(text: string, separator: string, limit: number, keep: boolean): readonly string[] {
  if (limit === 0) return [];
  const parts: string[] = [];
  if (separator === '') {
    const runes = runesOf(text).map(encodeRune);
    if (limit < 0 || limit >= runes.length) return runes;
    return [...runes.slice(0, limit - 1), runes.slice(limit - 1).join('')];
  }
  let from = 0;
  while (limit < 0 || parts.length < limit - 1) {
    const at = text.indexOf(separator, from);
    if (at < 0) break;
    parts.push(text.slice(from, keep ? at + separator.length : at));
    from = at + separator.length;
  }
  return [...parts, text.slice(from)];
}

function replace(text: string, old: string, made: string, limit: number): string {
  if (limit === 0 || old === made) return text;
  if (limit < 0 && old !== '') return text.split(old).join(made);
  const parts = old === '' ? ['', ...split(text, '', -1, false), ''] : split(text, old, -1, false);
  const count = limit < 0 ? Infinity : limit;
  return parts.map((part, i) => (i === 0 ? part : (i <= count ? made : old) + part)).join('');
}

const LIMITS = new Map<string, readonly [bigint, bigint]>();
function limitsOf(bits: number, signed: boolean): readonly [bigint, bigint] {
  const key = `${bits}${signed}`;
  let found = LIMITS.get(key);
  if (!found) {
    const top = 1n << BigInt(signed ? bits - 1 : bits);
    LIMITS.set(key, (found = signed ? [-top, top - 1n] : [0n, top - 1n]));
  }
  return found;
}
const narrow = (value: bigint): number | bigint => {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
};

/** `strconv.ParseInt` and `ParseUint`. */
function parseWhole(
  text: string,
  given: number,
  size: number,
  signed: boolean,
): readonly unknown[] {
  const wrong = (why: string) => [0, 0, why];
  let digits = text;
  let negative = false;
  if (signed && /^[+-]/.test(digits)) {
    negative = digits.startsWith('-');
    digits = digits.slice(1);
  }
  let base = given;
  if (base === 0) {
    const prefix = /^0([xXbBoO])/.exec(digits)?.[1]?.toLowerCase();
    base =
      prefix === 'x' ? 16 : prefix === 'b' ? 2 : prefix === 'o' ? 8 : /^0./.test(digits) ? 8 : 10;
    if (prefix) digits = digits.slice(2);
    digits = digits.replaceAll('_', '');
  } else if (base < 2 || base > 36) return wrong(`invalid base ${base}`);
  if (digits === '') return wrong('syntax');
  let value = 0n;
  const radix = BigInt(base);
  for (const letter of digits) {
    const digit = fromRadix(letter, 36);
    if (!(digit < base)) return wrong('syntax');
    value = value * radix + BigInt(digit);
  }
  if (negative) value = -value;
  const [low, high] = limitsOf(size === 0 ? 64 : size, signed);
  const fitting = value < low ? low : value > high ? high : value;
  const found = narrow(fitting);
  return [signed ? found : 0, signed ? 0 : found, fitting === value ? '' : 'range'];
}

function parseDecimal(text: string, bits: number): readonly unknown[] {
  const plain = text.replaceAll('_', '');
  const found = parseFloat64(plain);
  if (typeof found !== 'number')
    return found.message.endsWith('range')
      ? [text.startsWith('-') ? -Infinity : Infinity, 'range']
      : [0, 'syntax'];
  if (bits !== 32) return [found, ''];
  const small = Math.fround(found);
  return Number.isFinite(found) && !Number.isFinite(small) ? [small, 'range'] : [small, ''];
}

const CLASSES = new Map<string, RegExp>();
function isOfClass(rune: number, name: string): boolean {
  let pattern = CLASSES.get(name);
  if (!pattern) CLASSES.set(name, (pattern = new RegExp(`^\\p{${name}}$`, 'u')));
  return rune >= 0 && rune <= 0x10ffff && pattern.test(String.fromCodePoint(rune));
}

function convertRune(rune: number, upper: boolean): number {
  if (rune < 0 || rune > 0x10ffff) return rune;
  const text = String.fromCodePoint(rune);
  const made = upper ? text.toUpperCase() : text.toLowerCase();
  return [...made].length === 1 ? made.codePointAt(0)! : rune;
}

export function isValidText(text: string): boolean {
  for (let at = 0; at < text.length; at += width)
    if (runeAt(text, at) === RUNE_ERROR && width === 1) return false;
  return true;
}

export const TEXTS: Readonly<Record<string, Native>> = {
  'strings.Contains': { plain: (_vm: Vm, text: string, part: string) => text.includes(part) },
  'strings.Index': { plain: (_vm: Vm, text: string, part: string) => text.indexOf(part) },
  'strings.LastIndex': { plain: (_vm: Vm, text: string, part: string) => text.lastIndexOf(part) },
  'strings.split': {
    plain: (_vm: Vm, text: string, separator: string, limit: number, keep: boolean) =>
      sliceOf([...split(text, separator, limit, keep)]),
  },
  'strings.Join': {
    plain: (_vm: Vm, parts: GoSlice, separator: string) =>
      joinChecked(itemsOf(parts) as string[], separator),
  },
  'strings.repeat': {
    plain: (_vm: Vm, text: string, count: number) => {
      checkText(text.length * count);
      return text.repeat(count);
    },
  },
  'strings.replace': {
    plain: (_vm: Vm, text: string, old: string, made: string, limit: number) => {
      if (limit !== 1) checkReplace(text, old, made);
      return replace(text, old, made, limit);
    },
  },
  'strings.ToUpper': {
    plain: (_vm: Vm, text: string) => inText(text, (each) => each.toUpperCase()),
  },
  'strings.ToLower': {
    plain: (_vm: Vm, text: string) => inText(text, (each) => each.toLowerCase()),
  },
  'strings.TrimSpace': { plain: (_vm: Vm, text: string) => inText(text, (each) => each.trim()) },
  'strings.Fields': {
    plain: (_vm: Vm, text: string) =>
      sliceOf(
        isAscii(text)
          ? text.split(SPACES).filter((part) => part !== '')
          : fromBytes(text)
              .split(/\s+/u)
              .filter((part) => part !== '')
              .map(toBytes),
      ),
  },
  'strconv.parseInt': {
    plain: (_vm: Vm, text: string, base: number, bits: number, signed: boolean) =>
      parseWhole(text, base, bits, signed),
  },
  'strconv.parseFloat': {
    plain: (_vm: Vm, text: string, bits: number) => parseDecimal(text, bits),
  },
  'strconv.formatInt': {
    plain: (_vm: Vm, value: number | bigint, base: number) => toRadix(value, base),
  },
  'strconv.formatUint': {
    plain: (_vm: Vm, value: number | bigint, base: number) => toRadix(value, base),
  },
  'strconv.formatFloat': {
    plain: (_vm: Vm, value: number, verb: number, precision: number, bits: number) =>
      formatFloat(value, String.fromCharCode(verb), precision, bits, precision < 0),
  },
  'strconv.Quote': { plain: (_vm: Vm, text: string) => toBytes(goQuote(fromBytes(text))) },
  'strconv.QuoteRune': { plain: (_vm: Vm, rune: number) => toBytes(goQuoteRune(rune)) },
  'strconv.unquote': {
    plain: (_vm: Vm, text: string) => {
      const isQuoted = text.length > 1 && /^["'`]/.test(text) && text.endsWith(text[0]!);
      const found = isQuoted ? goUnquote(fromBytes(text)) : undefined;
      return [toBytes(found ?? ''), found !== undefined];
    },
  },
  'unicode.is': { plain: (_vm: Vm, rune: number, name: string) => isOfClass(rune, name) },
  'unicode.convert': { plain: (_vm: Vm, rune: number, upper: boolean) => convertRune(rune, upper) },
  'unicode/utf8.ValidString': { plain: (_vm: Vm, text: string) => isValidText(text) },
};
