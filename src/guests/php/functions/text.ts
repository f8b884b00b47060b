/** Functions for texts. */
import {
  bytesOfText,
  checkText,
  crc32,
  fromBase64,
  joinChecked,
  powerOfTen,
  textOfBytes,
  toBase64,
  toRadix,
} from '../../../lib/base/index.ts';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { hmac } from '@noble/hashes/hmac.js';
import type { CHash } from '@noble/hashes/utils.js';
import type { Sys } from '../../../linux/kernel/index.ts';
import { fromDigits, toDigits } from '../digits.ts';
import { fromBytes, toBytes } from '../texts.ts';
import {
  arrayOf,
  Float,
  floatText,
  intOf,
  PhpArray,
  plainNumber,
  Ref,
  textOf,
  truthOf,
  wholeOf,
  type Value,
} from '../values.ts';
import { define, type Php } from './define.ts';

const HASHES = new Map<string, CHash>([
  ['md5', md5],
  ['sha1', sha1],
  ['sha256', sha256],
  ['sha512', sha512],
]);
const hashNamed = (name: Value) => HASHES.get(textOf(name));
const hex = (bytes: Uint8Array) =>
  [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');
const upperFirst = (text: string) => text.replace(/^[a-z]/, (letter) => letter.toUpperCase());
/** Letters of English only; others are several characters. */
const upper = (text: string) => text.replace(/[a-z]+/g, (part) => part.toUpperCase());
const lower = (text: string) => text.replace(/[A-Z]+/g, (part) => part.toLowerCase());
const escape = (text: string) => text.replace(/[.*+?^${}()|[\]\\/-]/g, '\\$&');

function part(text: string, from: number, length: Value | undefined): string {
  const start = from < 0 ? Math.max(0, text.length + from) : Math.min(from, text.length);
  if (length === undefined || length === null) return text.slice(start);
  const count = wholeOf(length);
  return text.slice(start, Math.max(start, count < 0 ? text.length + count : start + count));
}
const letters = (text: string) => [...fromBytes(text)];

/** What `trim` takes away: `a..z` is a range. */
function trimmed(text: string, chars: Value | undefined, side: string): string {
  const list =
    chars === undefined
      ? ' \\n\\r\\t\\v\\0'
      : escape(textOf(chars))
          .replace(/(.)\\\.\\\.(.)/g, '$1-$2')
          .replace(/\\-(?!$)/g, '\\-');
  const set = `[${list}]+`;
  let found = text;
  if (side !== 'right') found = found.replace(new RegExp(`^${set}`), '');
  if (side !== 'left') found = found.replace(new RegExp(`${set}$`), '');
  return found;
}

function padded(text: string, width: number, flags: string): string {
  const missing = checkText(width) - text.length;
  if (missing <= 0) return text;
  const pad = /'(.)/.exec(flags)?.[1] ?? (/(?:^|[^'])0/.test(flags) ? '0' : ' ');
  if (flags.replace(/'./g, '').includes('-'))
    return text + (pad === '0' ? ' ' : pad).repeat(missing);
  if (pad === '0' && /^[+-]/.test(text)) return text[0]! + '0'.repeat(missing) + text.slice(1);
  return pad.repeat(missing) + text;
}

/** `printf` and its like. */
// oxlint-disable-next-line max-lines-per-function -- one case for each letter
export function* formatted(php: Php, [format = '', ...args]: readonly Value[]): Sys<string> {
  let at = 0;
  const pattern = /%(?:%|(\d+\$)?([-+ 0]|'.)*(\d+)?(?:\.(\d+))?([bcdeEfFgGosuxX]))/g;
  const text = textOf(format);
  let made = '';
  let last = 0;
  for (const match of text.matchAll(pattern)) {
    made += text.slice(last, match.index);
    last = match.index + match[0].length;
    if (match[0] === '%%') {
      made += '%';
      continue;
    }
    const [whole, place, , width = '0', precision, kind = 's'] = match;
    const flags = /^%(?:\d+\$)?((?:[-+ 0]|'.)*)/.exec(whole)![1]!;
    const index = place ? Number(place.slice(0, -1)) - 1 : at++;
    if (index >= args.length)
      php.fail(
        'ArgumentCountError',
        `${args.length + 2 + (index - args.length)} arguments are required, ${args.length + 1} given`,
      );
    const value = args[index]!;
    const n = plainNumber(value);
    let own: string;
    switch (kind) {
      case 'd':
        own = textOf(intOf(value));
        break;
      case 'u':
        own = toDigits(value, 10);
        break;
      case 'f':
      case 'F':
        own = fixed(n, Number(precision ?? 6));
        break;
      case 'e':
      case 'E':
        own = n.toExponential(Number(precision ?? 6));
        if (kind === 'E') own = own.toUpperCase();
        break;
      case 'g':
      case 'G':
        own = floatText(n, Number(precision ?? 6));
        break;
      case 'x':
        own = toDigits(value, 16);
        break;
      case 'X':
        own = toDigits(value, 16).toUpperCase();
        break;
      case 'o':
        own = toDigits(value, 8);
        break;
      case 'b':
        own = toDigits(value, 2);
        break;
      case 'c':
        own = String.fromCharCode(wholeOf(value));
        break;
      default:
        own = yield* php.text(value);
        if (precision !== undefined) own = own.slice(0, Number(precision));
    }
    if (flags.includes('+') && /[dfFeE]/.test(kind) && n >= 0) own = `+${own}`;
    made += padded(own, Number(width), flags);
  }
  return made + text.slice(last);
}

export function fixed(n: number, digits: number): string {
  if (!Number.isFinite(n)) return floatText(n);
  // PHP rounds what people see: 1.005 to 1.01.
  const rounded = rounding(n, digits);
  return Math.abs(rounded) < 1e21
    ? rounded.toFixed(Math.min(digits, 100))
    : BigInt(Math.round(rounded)).toString() +
        (digits > 0 ? `.${'0'.repeat(checkText(digits))}` : '');
}
export function rounding(n: number, digits: number): number {
  if (digits >= 0) {
    if (Math.abs(n) >= 1e15 && Number.isInteger(n)) return n;
    const [mantissa = '0', power = '0'] = Math.abs(n).toPrecision(15).split('e');
    const rounded = Math.round(Number(`${mantissa}e${Number(power) + digits}`));
    return Math.sign(n) * Number(`${rounded}e${-digits}`) || 0;
  }
  const unit = powerOfTen(-digits);
  return Math.sign(n) * Math.round(Math.abs(n) / unit) * unit || 0;
}

const MARKS: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#039;',
};
const PLAIN = Object.fromEntries(Object.entries(MARKS).map(([plain, mark]) => [mark, plain]));

function replaced(
  search: Value,
  by: Value,
  subject: Value,
  count: Ref | undefined,
  ignores: boolean,
): Value {
  if (subject instanceof PhpArray) {
    const found = new PhpArray();
    for (const key of subject.entries.keys())
      found.set(key, replaced(search, by, subject.get(key)!, count, ignores));
    return found;
  }
  let text = textOf(subject);
  const list = search instanceof PhpArray ? search.values() : [search];
  const others = by instanceof PhpArray ? by.values() : undefined;
  for (const [i, each] of list.entries()) {
    const old = textOf(each);
    if (old === '') continue;
    const next = others ? textOf(others[i] ?? '') : textOf(by);
    const parts = ignores ? text.split(new RegExp(escape(old), 'gi')) : text.split(old);
    if (count) count.v = wholeOf(count.v) + parts.length - 1;
    text = joinChecked(parts, next);
  }
  return text;
}

export const TEXTS = define({
  'strlen/1': (_p, [s]) => textOf(s!).length,
  'mb_strlen/1': (_p, [s]) => letters(textOf(s!)).length,
  'strtoupper mb_strtoupper': (_p, [s]) =>
    /[\x80-\xff]/.test(textOf(s!))
      ? toBytes(fromBytes(textOf(s!)).toUpperCase())
      : upper(textOf(s!)),
  'strtolower mb_strtolower': (_p, [s]) =>
    /[\x80-\xff]/.test(textOf(s!))
      ? toBytes(fromBytes(textOf(s!)).toLowerCase())
      : lower(textOf(s!)),
  ucfirst: (_p, [s]) => upperFirst(textOf(s!)),
  lcfirst: (_p, [s]) => textOf(s!).replace(/^[A-Z]/, lower),
  ucwords: (_p, [s, marks]) =>
    textOf(s!).replace(
      new RegExp(`(^|[${marks === undefined ? '\\s' : escape(textOf(marks))}])([a-z])`, 'g'),
      (_all, before: string, letter: string) => before + letter.toUpperCase(),
    ),
  trim: (_p, [s, chars]) => trimmed(textOf(s!), chars, 'both'),
  ltrim: (_p, [s, chars]) => trimmed(textOf(s!), chars, 'left'),
  'rtrim chop': (_p, [s, chars]) => trimmed(textOf(s!), chars, 'right'),
  'substr/2': (_p, [s, from, length]) => part(textOf(s!), wholeOf(from!), length),
  'mb_substr/2': (_p, [s, from, length]) => {
    const list = letters(textOf(s!));
    const start = wholeOf(from!) < 0 ? Math.max(0, list.length + wholeOf(from!)) : wholeOf(from!);
    const count = length === undefined || length === null ? list.length : wholeOf(length);
    return toBytes(list.slice(start, count < 0 ? list.length + count : start + count).join(''));
  },
  'strpos/2 mb_strpos/2': (_p, [s, word, from]) =>
    find(textOf(s!).indexOf(textOf(word!), wholeOf(from ?? 0))),
  'stripos/2': (_p, [s, word, from]) =>
    find(lower(textOf(s!)).indexOf(lower(textOf(word!)), wholeOf(from ?? 0))),
  'strrpos/2': (_p, [s, word]) => find(textOf(s!).lastIndexOf(textOf(word!))),
  'str_contains/2': (_p, [s, word]) => textOf(s!).includes(textOf(word!)),
  'str_starts_with/2': (_p, [s, word]) => textOf(s!).startsWith(textOf(word!)),
  'str_ends_with/2': (_p, [s, word]) => textOf(s!).endsWith(textOf(word!)),
  'strstr/2': (_p, [s, word, before]) => {
    const at = textOf(s!).indexOf(textOf(word!));
    return at < 0 ? false : before === true ? textOf(s!).slice(0, at) : textOf(s!).slice(at);
  },
  'strrchr/2': (_p, [s, word]) => {
    const at = textOf(s!).lastIndexOf(textOf(word!)[0]!);
    return at < 0 ? false : textOf(s!).slice(at);
  },
  'substr_count/2': (_p, [s, word]) => textOf(s!).split(textOf(word!)).length - 1,
  'str_replace&3/3': (_p, [search, by, subject], refs) => {
    if (refs[3]) refs[3].v = 0;
    return replaced(search!, by!, subject!, refs[3], false);
  },
  'str_ireplace&3/3': (_p, [search, by, subject], refs) => {
    if (refs[3]) refs[3].v = 0;
    return replaced(search!, by!, subject!, refs[3], true);
  },
  'substr_replace/3': (_p, [s, by, from, length]) => {
    const text = textOf(s!);
    const start = wholeOf(from!) < 0 ? Math.max(0, text.length + wholeOf(from!)) : wholeOf(from!);
    const gone = part(text, start, length);
    return text.slice(0, start) + textOf(by!) + text.slice(start + gone.length);
  },
  'str_repeat/2': (_p, [s, count]) => {
    checkText(textOf(s!).length * wholeOf(count!));
    return textOf(s!).repeat(Math.max(0, wholeOf(count!)));
  },
  'str_pad/2 mb_str_pad/2': (_p, [s, width, by = ' ', way = 1]) => {
    const text = textOf(s!);
    const missing = checkText(wholeOf(width!)) - text.length;
    if (missing <= 0) return text;
    const fill = (count: number) => ''.padEnd(count, textOf(by));
    if (way === 0) return fill(missing) + text;
    return way === 2
      ? fill(Math.floor(missing / 2)) + text + fill(Math.ceil(missing / 2))
      : text + fill(missing);
  },
  strrev: (_p, [s]) => [...textOf(s!)].reverse().join(''),
  'str_split mb_str_split': (_p, [s, size = 1]) =>
    arrayOf((textOf(s!).match(new RegExp(`[^]{1,${wholeOf(size)}}`, 'g')) ?? ['']) as string[]),
  'explode/2': (php, [mark, s, limit]) => {
    if (mark === '') php.fail('ValueError', 'explode(): Argument #1 ($separator) cannot be empty');
    const list = textOf(s!).split(textOf(mark!));
    const count = limit === undefined || limit === null ? Infinity : wholeOf(limit);
    if (count < 0) return arrayOf(list.slice(0, count));
    return arrayOf(
      list.length > count
        ? [
            ...list.slice(0, Math.max(1, count) - 1),
            list.slice(Math.max(1, count) - 1).join(textOf(mark!)),
          ]
        : list,
    );
  },
  'implode join': function* (php, [mark, list]) {
    const [by, array] = mark instanceof PhpArray ? [list ?? '', mark] : [mark!, list];
    if (!(array instanceof PhpArray))
      return php.fail(
        'TypeError',
        'implode(): Argument #2 ($array) must be of type ?array, string given',
      );
    const parts: string[] = [];
    for (const each of array.values()) parts.push(yield* php.text(each));
    return joinChecked(parts, textOf(by));
  },
  'sprintf/1': function* (php, args) {
    return yield* formatted(php, args);
  },
  'vsprintf/2': function* (php, [format, list]) {
    return yield* formatted(php, [format!, ...(list as PhpArray).values()]);
  },
  'printf/1': function* (php, args) {
    const text = yield* formatted(php, args);
    php.echo(text);
    return text.length;
  },
  'number_format/1': (php, [n, digits = 0, point = '.', comma = ',']) => {
    const places = Math.max(0, wholeOf(digits));
    // Before PHP 8.3, an integer becomes a float first.
    const isExact = typeof n === 'bigint' && !/^(?:[57]|8\.[0-2])\./.test(php.version);
    const plain = isExact
      ? fixed(0, places).replace('0', String(n < 0n ? -n : n))
      : fixed(Math.abs(plainNumber(n!)), places);
    const [whole = '', rest] = plain.split('.');
    const text =
      whole.replace(/\B(?=(\d{3})+$)/g, textOf(comma)) +
      (rest === undefined ? '' : textOf(point) + rest);
    return plainNumber(n!) < 0 && /[1-9]/.test(text) ? `-${text}` : text;
  },
  'htmlspecialchars htmlentities': (_p, [s]) =>
    textOf(s!).replace(/[&<>"']/g, (letter) => MARKS[letter]!),
  'htmlspecialchars_decode html_entity_decode': (_p, [s]) =>
    textOf(s!).replace(/&(?:amp|lt|gt|quot|#0?39);/g, (mark) => PLAIN[mark] ?? "'"),
  strip_tags: (_p, [s]) => textOf(s!).replace(/<[^>]*>/g, ''),
  addslashes: (_p, [s]) =>
    textOf(s!)
      .replace(/['"\\]/g, '\\$&')
      .replaceAll('\0', '\\0'),
  stripslashes: (_p, [s]) => textOf(s!).replace(/\\(.)/g, '$1'),
  nl2br: (_p, [s]) => textOf(s!).replace(/\r?\n/g, '<br />$&'),
  'wordwrap/1': (_p, [s, width = 75, mark = '\n', cuts = false]) =>
    wrapped(textOf(s!), wholeOf(width), textOf(mark), truthOf(cuts)),
  'strcmp/2': (_p, [a, b]) => order(textOf(a!), textOf(b!)),
  'strcasecmp/2': (_p, [a, b]) => order(lower(textOf(a!)), lower(textOf(b!))),
  'strncmp/3': (_p, [a, b, n]) =>
    order(textOf(a!).slice(0, wholeOf(n!)), textOf(b!).slice(0, wholeOf(n!))),
  'strtr/2': (_p, [s, from, to]) => {
    const text = textOf(s!);
    if (!(from instanceof PhpArray))
      return [...text]
        .map((letter) =>
          textOf(from!).includes(letter)
            ? (textOf(to!)[textOf(from!).lastIndexOf(letter)] ?? letter)
            : letter,
        )
        .join('');
    const words = [...from.entries.keys()]
      .map(String)
      .filter((word) => word !== '')
      .sort((a, b) => b.length - a.length);
    if (words.length === 0) return text;
    const found = new Map(
      [...from.entries.keys()].map((key) => [String(key), textOf(from.get(key)!)]),
    );
    return text.replace(new RegExp(words.map(escape).join('|'), 'g'), (word) => found.get(word)!);
  },
  ord: (_p, [s]) => (textOf(s!) === '' ? 0 : textOf(s!).charCodeAt(0)),
  chr: (_p, [n]) => String.fromCharCode(((wholeOf(n!) % 256) + 256) % 256),
  dechex: (_p, [n]) => toDigits(n!, 16),
  hexdec: (_p, [s]) => fromDigits(textOf(s!), 16),
  decbin: (_p, [n]) => toDigits(n!, 2),
  bindec: (_p, [s]) => fromDigits(textOf(s!), 2),
  'base_convert/3': (_p, [s, from, to]) => {
    const n = fromDigits(textOf(s!), wholeOf(from!));
    return toRadix(n instanceof Float ? n.n : n, wholeOf(to!));
  },
  bin2hex: (_p, [s]) => hex(bytesOfText(textOf(s!))),
  hex2bin: (_p, [s]) => textOf(s!).replace(/../g, (two) => String.fromCharCode(parseInt(two, 16))),
  base64_encode: (_p, [s]) => toBase64(bytesOfText(textOf(s!))),
  base64_decode: (_p, [s]) => {
    const found = fromBase64(textOf(s!).replace(/[^\w+/]/g, ''));
    return found ? textOfBytes(found) : false;
  },
  md5: (_p, [s]) => hex(md5(bytesOfText(textOf(s!)))),
  sha1: (_p, [s]) => hex(sha1(bytesOfText(textOf(s!)))),
  crc32: (_p, [s]) => crc32(bytesOfText(textOf(s!))),
  'hash/2': (php, [name, s]) => {
    const hash = hashNamed(name!);
    if (!hash)
      return textOf(name!) === 'crc32b'
        ? crc32(bytesOfText(textOf(s!)))
            .toString(16)
            .padStart(8, '0')
        : php.fail('ValueError', 'hash(): Argument #1 ($algo) must be a valid hashing algorithm');
    return hex(hash(bytesOfText(textOf(s!))));
  },
  'hash_hmac/3': (php, [name, s, key]) => {
    const hash = hashNamed(name!);
    if (!hash)
      return php.fail(
        'ValueError',
        'hash_hmac(): Argument #1 ($algo) must be a valid cryptographic hashing algorithm',
      );
    return hex(hmac(hash, bytesOfText(textOf(key!)), bytesOfText(textOf(s!))));
  },
  hash_algos: () => arrayOf([...HASHES.keys()]),
  'hash_equals/2': (_p, [a, b]) => a === b,
  urlencode: (_p, [s]) => encoded(textOf(s!), true),
  rawurlencode: (_p, [s]) => encoded(textOf(s!), false),
  urldecode: (_p, [s]) => decoded(textOf(s!).replaceAll('+', ' ')),
  rawurldecode: (_p, [s]) => decoded(textOf(s!)),
  ctype_digit: (_p, [s]) => typeof s === 'string' && /^\d+$/.test(s),
  ctype_alpha: (_p, [s]) => typeof s === 'string' && /^[A-Za-z]+$/.test(s),
  ctype_alnum: (_p, [s]) => typeof s === 'string' && /^[A-Za-z\d]+$/.test(s),
  ctype_upper: (_p, [s]) => typeof s === 'string' && /^[A-Z]+$/.test(s),
  ctype_lower: (_p, [s]) => typeof s === 'string' && /^[a-z]+$/.test(s),
  ctype_space: (_p, [s]) => typeof s === 'string' && /^\s+$/.test(s),
  ctype_punct: (_p, [s]) => typeof s === 'string' && /^[!-/:-@[-`{-~]+$/.test(s),
  str_word_count: (_p, [s]) => (textOf(s!).match(/[A-Za-z'-]+/g) ?? []).length,
  'similar_text/2': (_p, [a, b]) => similar(textOf(a!), textOf(b!)),
  'levenshtein/2': (_p, [a, b]) => distance(textOf(a!), textOf(b!)),
  utf8_encode: (_p, [s]) => toBytes(textOf(s!)),
  'mb_internal_encoding mb_check_encoding': () => true,
  'mb_convert_encoding mb_convert_case iconv': (_p, args) =>
    args.length > 2 &&
    typeof args[2] === 'string' &&
    args.length === 3 &&
    /^[\w-]+$/.test(textOf(args[0]!)) &&
    /utf|iso/i.test(textOf(args[0]!))
      ? args[2]
      : args[0]!,
  quotemeta: (_p, [s]) => textOf(s!).replace(/[.\\+*?[^\]$()]/g, '\\$&'),
  escapeshellarg: (_p, [s]) => `'${textOf(s!).replaceAll("'", "'\\''")}'`,
  lcg_value: (php) => new Float(php.chance() / 2 ** 32),
});

const find = (at: number): Value => (at < 0 ? false : at);
const order = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);

function wrapped(text: string, width: number, mark: string, cuts: boolean): string {
  return text
    .split('\n')
    .map((line) => {
      const lines: string[] = [];
      let own = '';
      for (let word of line.split(' ')) {
        if (own !== '' && own.length + 1 + word.length > width) {
          lines.push(own);
          own = '';
        } else if (own !== '') {
          own += ` ${word}`;
          continue;
        }
        while (cuts && word.length > width) {
          lines.push(word.slice(0, width));
          word = word.slice(width);
        }
        own = word;
      }
      return [...lines, own].join(mark);
    })
    .join('\n');
}
export const encoded = (text: string, plus: boolean): string =>
  text.replace(/[^A-Za-z\d_.~-]/g, (letter) =>
    plus && letter === ' '
      ? '+'
      : plus && letter === '~'
        ? '%7E'
        : `%${letter.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
export const decoded = (text: string): string =>
  text.replace(/%([\da-fA-F]{2})/g, (_all, code: string) =>
    String.fromCharCode(parseInt(code, 16)),
  );

function similar(a: string, b: string): number {
  let best = 0;
  let x = 0;
  let y = 0;
  for (let i = 0; i < a.length; i++)
    for (let j = 0; j < b.length; j++) {
      let k = 0;
      while (i + k < a.length && a[i + k] === b[j + k] && j + k < b.length) k++;
      if (k > best) [best, x, y] = [k, i, j];
    }
  if (best === 0) return 0;
  return (
    best + similar(a.slice(0, x), b.slice(0, y)) + similar(a.slice(x + best), b.slice(y + best))
  );
}
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_each, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++)
      next.push(
        Math.min(row[j]! + 1, next[j - 1]! + 1, row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)),
      );
    row = next;
  }
  return row[b.length]!;
}
