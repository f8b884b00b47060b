/** PostgreSQL's functions of texts and of bytes. */
import { md5 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { decodeUtf8, encodeUtf8, toHex } from '../../../lib/base/index.ts';
import { notSimulated, said } from './errors.ts';
import { ofTexts, type Functions, type SqlFunction } from './function-kinds.ts';
import { listText } from './lists.ts';
import { addressNumber } from './other-types.ts';
import { patternOf } from './regular-expressions.ts';
import { textOf } from './text-of.ts';

export const quoteName = (name: string) =>
  /^[a-z_][a-z0-9_$]*$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`;
export const quoteText = (text: string) => {
  const own = `'${text.replaceAll("'", "''").replaceAll('\\', '\\\\')}'`;
  return text.includes('\\') ? ` E${own}` : own;
};

const bytesOf = (text: string): Uint8Array => {
  if (!text.startsWith('\\x')) return encodeUtf8(text);
  return Uint8Array.from(text.slice(2).match(/../g) ?? [], (hex) => parseInt(hex, 16));
};
const bytea = (bytes: Uint8Array) => `\\x${toHex(bytes)}`;

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** In lines of 76 letters. */
function toBase64(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 3) {
    const [a = 0, b = 0, c = 0] = bytes.subarray(at, at + 3);
    const all = (a << 16) | (b << 8) | c;
    const four = [18, 12, 6, 0].map((shift) => LETTERS[(all >> shift) & 63]!).join('');
    const given = Math.min(3, bytes.length - at);
    text += four.slice(0, given + 1).padEnd(4, '=');
  }
  return text.replace(/.{76}(?!$)/g, '$&\n');
}

function fromBase64(text: string): Uint8Array {
  const bytes: number[] = [];
  let all = 0;
  let bits = 0;
  for (const letter of text.replace(/[\s=]/g, '')) {
    const value = LETTERS.indexOf(letter);
    if (value < 0)
      throw said('22023', `invalid symbol "${letter}" found while decoding base64 sequence`);
    all = ((all << 6) | value) & 0xffffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    bytes.push((all >> bits) & 255);
  }
  return Uint8Array.from(bytes);
}

function encoded(text: string, format: string): string {
  const bytes = bytesOf(text);
  if (format === 'hex') return toHex(bytes);
  if (format === 'base64') return toBase64(bytes);
  if (format === 'escape') return decodeUtf8(bytes);
  throw said('22023', `unrecognized encoding: "${format}"`);
}

function decoded(text: string, format: string): string {
  if (format === 'base64') return bytea(fromBase64(text));
  if (format === 'escape') return bytea(encodeUtf8(text));
  if (format !== 'hex') throw said('22023', `unrecognized encoding: "${format}"`);
  const bad = /[^0-9a-f\s]/i.exec(text)?.[0];
  if (bad !== undefined) throw said('22023', `invalid hexadecimal digit: "${bad}"`);
  return `\\x${text.replace(/\s/g, '').toLowerCase()}`;
}

const hashed = (hash: (bytes: Uint8Array) => Uint8Array) =>
  ofTexts(1, 1, ([text = '']) => bytea(hash(bytesOf(text))), 'bytea');

/** Flags that PostgreSQL's expressions take, for the host's. */
const flagsOf = (flags: string, more = '') =>
  `s${more}${flags.includes('i') ? 'i' : ''}${/[mn]/.test(flags) ? 'm' : ''}`;

const replaced = ofTexts(3, 4, ([text = '', pattern = '', by = '', flags = '']) =>
  text.replace(
    patternOf(pattern, flagsOf(flags, flags.includes('g') ? 'g' : '')),
    by
      .replaceAll('$', '$$$$')
      .replace(/\\(\d)/g, '$$$1')
      .replaceAll('\\&', '$$&'),
  ),
);

const format: SqlFunction = {
  args: [1, 100],
  type: 'text',
  takesNull: true,
  run([form = null, ...args], work) {
    if (form === null) return null;
    let next = 0;
    return textOf(form).replace(
      /%(?:(\d+)\$)?(-)?(\d+)?([a-zA-Z%]|$)/g,
      (
        _,
        place: string | undefined,
        left: string | undefined,
        width: string | undefined,
        kind: string,
      ) => {
        if (kind === '%') return '%';
        if (!/^[sIL]$/.test(kind))
          throw kind === ''
            ? said('22023', 'unterminated format() type specifier', {
                hint: 'For a single "%" use "%%".',
              })
            : said('22023', `unrecognized format() type specifier "${kind}"`, {
                hint: 'For a single "%" use "%%".',
              });
        const at = place === undefined ? next++ : Number(place) - 1;
        if (at >= args.length) throw said('22023', 'too few arguments for format()');
        const given = args[at] ?? null;
        if (given === null && kind === 'I')
          throw said('22004', 'null values cannot be formatted as an SQL identifier');
        const value = textOf(given);
        const text =
          kind === 's'
            ? value
            : kind === 'I'
              ? quoteName(value)
              : given === null
                ? 'NULL'
                : quoteText(value);
        work.write(Number(width ?? 0));
        return left === '-' ? text.padEnd(Number(width ?? 0)) : text.padStart(Number(width ?? 0));
      },
    );
  },
};

const part = ofTexts(3, 3, ([text = '', between = '', place]) => {
  if (Number(place) === 0) throw said('22023', 'field position must not be zero');
  const parts = between === '' ? [text] : text.split(between);
  return parts.at(Number(place) > 0 ? Number(place) - 1 : Number(place)) ?? '';
});

/** `substring(text from '...')` gives what the expression finds, or its first group. */
const substring: SqlFunction = {
  args: [2, 3],
  type: 'text',
  run([text = null, from = 1, count], work, types) {
    if (typeof from === 'string' && types[1] === 'text') {
      if (count !== undefined) throw notSimulated('substring with SQL regular expressions');
      const found = patternOf(from, 's').exec(textOf(text));
      return found ? (found[1] ?? found[0]) : null;
    }
    if (Number(count ?? 0) < 0) throw said('22011', 'negative substring length not allowed');
    const first = Math.max(1, Number(from));
    const end = count === undefined ? Infinity : Number(from) + Number(count);
    work.write(0);
    return [...textOf(text)].slice(first - 1, Math.max(first, end) - 1).join('');
  },
};

const masked = (run: (number: number, bits: number) => string | number, type = 'text') =>
  ofTexts(1, 1, ([text = '']) => run(...addressNumber(text)), type);
const dotted = (number: number) =>
  [24, 16, 8, 0].map((shift) => Math.floor(number / 2 ** shift) % 256).join('.');
const start = (number: number, bits: number) => {
  const size = 2 ** (32 - bits);
  return Math.floor(number / size) * size;
};

export const TEXT_FUNCTIONS: Functions = {
  md5: ofTexts(1, 1, ([text = '']) => toHex(md5(bytesOf(text)))),
  sha224: hashed(sha224),
  sha256: hashed(sha256),
  sha384: hashed(sha384),
  sha512: hashed(sha512),
  encode: ofTexts(2, 2, ([text = '', kind = '']) => encoded(text, kind)),
  decode: ofTexts(2, 2, ([text = '', kind = '']) => decoded(text, kind), 'bytea'),
  btrim: ofTexts(1, 2, ([text = '', marks = ' ']) => {
    const letters = [...text];
    let from = 0;
    let to = letters.length;
    while (from < to && marks.includes(letters[from]!)) from++;
    while (to > from && marks.includes(letters[to - 1]!)) to--;
    return letters.slice(from, to).join('');
  }),
  initcap: ofTexts(1, 1, ([text = '']) =>
    text
      .toLowerCase()
      .replace(/[a-z0-9\u00df-\uffff]+/g, (word) => word[0]!.toUpperCase() + word.slice(1)),
  ),
  strpos: ofTexts(
    2,
    2,
    ([text = '', sought = '']) => Array.from(text.slice(0, text.indexOf(sought) + 1)).length,
    'integer',
  ),
  substring,
  substr: substring,
  overlay: ofTexts(3, 4, ([text = '', by = '', from, count]) => {
    const letters = [...text];
    const length = count === undefined ? [...by].length : Number(count);
    letters.splice(Number(from) - 1, length, by);
    return letters.join('');
  }),
  chr: ofTexts(1, 1, ([code]) => {
    if (Number(code) >= 1 && Number(code) <= 0x10ffff) return String.fromCodePoint(Number(code));
    if (Number(code) === 0) throw said('54000', 'null character not permitted');
    throw said('54000', `requested character too large for encoding: ${code}`);
  }),
  to_hex: ofTexts(1, 1, ([number]) =>
    BigInt.asUintN(Number(number) < 0 ? 32 : 64, BigInt(number!)).toString(16),
  ),
  split_part: part,
  starts_with: ofTexts(2, 2, ([text = '', first = '']) => text.startsWith(first), 'boolean'),
  translate: ofTexts(3, 3, ([text = '', from = '', to = '']) => {
    const next = [...to];
    const map = new Map(
      [...from].reverse().map((letter, i, all) => [letter, next[all.length - 1 - i] ?? '']),
    );
    return [...text].map((letter) => map.get(letter) ?? letter).join('');
  }),
  quote_ident: ofTexts(1, 1, ([name = '']) => quoteName(name)),
  quote_literal: ofTexts(1, 1, ([text = '']) => quoteText(text)),
  quote_nullable: {
    args: [1, 1],
    type: 'text',
    takesNull: true,
    run: ([text = null]) => (text === null ? 'NULL' : quoteText(textOf(text))),
  },
  regexp_replace: replaced,
  regexp_match: ofTexts(
    2,
    3,
    ([text = '', pattern = '', flags = '']) => {
      const found = patternOf(pattern, flagsOf(flags)).exec(text);
      if (!found) return null;
      return listText(found.length > 1 ? found.slice(1).map((one) => one ?? null) : [found[0]]);
    },
    'text[]',
  ),
  regexp_split_to_array: ofTexts(
    2,
    3,
    ([text = '', pattern = '', flags = '']) =>
      listText(text.split(patternOf(pattern, flagsOf(flags)))),
    'text[]',
  ),
  regexp_count: ofTexts(
    2,
    2,
    ([text = '', pattern = '']) => [...text.matchAll(patternOf(pattern, 'gs'))].length,
    'integer',
  ),
  regexp_like: ofTexts(
    2,
    3,
    ([text = '', pattern = '', flags = '']) => patternOf(pattern, flagsOf(flags)).test(text),
    'boolean',
  ),
  regexp_substr: ofTexts(
    2,
    2,
    ([text = '', pattern = '']) => patternOf(pattern, 's').exec(text)?.[0] ?? null,
  ),
  format,
  octet_length: ofTexts(1, 1, ([text = '']) => bytesOf(text).length, 'integer'),
  bit_length: ofTexts(1, 1, ([text = '']) => bytesOf(text).length * 8, 'integer'),
  // Collations are all alike here, but for the one of bytes, whose order is asked for by its name.
  collate: { args: [2, 2], type: 'first', run: ([text = null]) => text },
  host: ofTexts(1, 1, ([text = '']) => text.split('/')[0]!),
  masklen: masked((_, bits) => bits, 'integer'),
  netmask: masked((_, bits) => dotted(start(2 ** 32 - 1, bits)), 'inet'),
  network: masked((number, bits) => `${dotted(start(number, bits))}/${bits}`, 'cidr'),
  broadcast: masked((number, bits) => {
    const last = start(number, bits) + 2 ** (32 - bits) - 1;
    return bits === 32 ? dotted(last) : `${dotted(last)}/${bits}`;
  }, 'inet'),
};
