/**
 * Raw bytes from escapes (`\377`) inside Unicode strings. A byte above 127 is stored as a lone surrogate,
 * like Python's surrogateescape, and turns back into that byte when the string is written.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { append } from './lists.ts';

const BASE = 0xdc00;

export function rawByte(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : BASE + byte);
}

/**
 * Returns the character with this code point. A surrogate or a value above U+10FFFF becomes raw bytes
 * instead, encoded with the older form of UTF-8 that allows 31 bits.
 */
export function characterOf(code: number): string {
  const isCharacter = code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  if (isCharacter) return String.fromCodePoint(code);
  if (code > 0x7fffffff) return '';
  const rest: number[] = [];
  let lead = code;
  // Each continuation byte holds six bits and leaves one bit fewer in the lead byte.
  for (let room = 0x3f; lead > room; room >>= 1) {
    rest.unshift(0x80 | (lead & 0x3f));
    lead = Math.floor(lead / 64);
  }
  const mark = 0xff & ~(0x7f >> rest.length);
  return [mark | lead, ...rest].map(rawByte).join('');
}

/** Expands a `\u` escape. If the locale can't represent the character, the escape is kept as text. */
export function unicodeEscape(code: number, isWide: boolean): string {
  if (isWide || code < 0x80) return characterOf(code);
  const digits = code.toString(16).toUpperCase();
  return code > 0xffff ? `\\U${digits.padStart(8, '0')}` : `\\u${digits.padStart(4, '0')}`;
}

/** Encodes a string as bytes for output. */
export function bytesOf(text: string): Uint8Array {
  if (!/[\udc80-\udcff]/.test(text)) return encodeUtf8(text);
  const out: number[] = [];
  let plain = '';
  for (const ch of text) {
    const code = ch.codePointAt(0)!;
    if (code < BASE + 0x80 || code > BASE + 0xff) {
      plain += ch;
      continue;
    }
    append(out, encodeUtf8(plain));
    out.push(code - BASE);
    plain = '';
  }
  append(out, encodeUtf8(plain));
  return Uint8Array.from(out);
}

/** Sequences of raw bytes that form a valid UTF-8 character. */
const CHARACTERS =
  /[\udcc2-\udcdf][\udc80-\udcbf]|\udce0[\udca0-\udcbf][\udc80-\udcbf]|\udced[\udc80-\udc9f][\udc80-\udcbf]|[\udce1-\udcef][\udc80-\udcbf]{2}|\udcf0[\udc90-\udcbf][\udc80-\udcbf]{2}|\udcf4[\udc80-\udc8f][\udc80-\udcbf]{2}|[\udcf1-\udcf3][\udc80-\udcbf]{3}/g;

/** Decodes raw bytes that form a valid character and leaves the others. */
export function textOf(text: string): string {
  if (!/[\udc80-\udcff]/.test(text)) return text;
  return text.replace(CHARACTERS, (found) => decodeUtf8(bytesOf(found)));
}

/** Converts non-ASCII characters to raw bytes, as a program without a locale sees them. */
export function inBytes(text: string): string {
  // eslint-disable-next-line no-control-regex -- the ASCII range includes control characters
  if (/^[\x00-\x7f]*$/.test(text)) return text;
  return Array.from(bytesOf(text), rawByte).join('');
}

/** Decodes bytes to a string losslessly. */
export function readBytes(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes);
  return text.includes('\ufffd') ? textOf(Array.from(bytes, rawByte).join('')) : text;
}
