/**
 * Bytes that escapes name (`\377`) in texts of characters. A byte above 127 stands in the text as a lone
 * surrogate, as Python's surrogateescape has it; it becomes that byte again when the text is written.
 */
import { decodeUtf8, encodeUtf8 } from '../../lib/base';
import { append } from './lists';

const BASE = 0xdc00;

export function rawByte(byte: number): string {
  return String.fromCharCode(byte < 0x80 ? byte : BASE + byte);
}

/** The character of that number; what is none stands there as its bytes, as UTF-8 had them once. */
export function characterOf(code: number): string {
  const isCharacter = code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  if (isCharacter) return String.fromCodePoint(code);
  if (code > 0x7fffffff) return '';
  const rest: number[] = [];
  let lead = code;
  // Each byte that follows takes six bits, and one from the first.
  for (let room = 0x3f; lead > room; room >>= 1) {
    rest.unshift(0x80 | (lead & 0x3f));
    lead = Math.floor(lead / 64);
  }
  const mark = 0xff & ~(0x7f >> rest.length);
  return [mark | lead, ...rest].map(rawByte).join('');
}

/** `\u`: what the locale does not have stands there as its escape. */
export function unicodeEscape(code: number, isWide: boolean): string {
  if (isWide || code < 0x80) return characterOf(code);
  const digits = code.toString(16).toUpperCase();
  return code > 0xffff ? `\\U${digits.padStart(8, '0')}` : `\\u${digits.padStart(4, '0')}`;
}

/** The bytes to write. */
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

/** Raw bytes that make a character, as UTF-8 allows them. */
const CHARACTERS =
  /[\udcc2-\udcdf][\udc80-\udcbf]|\udce0[\udca0-\udcbf][\udc80-\udcbf]|\udced[\udc80-\udc9f][\udc80-\udcbf]|[\udce1-\udcef][\udc80-\udcbf]{2}|\udcf0[\udc90-\udcbf][\udc80-\udcbf]{2}|\udcf4[\udc80-\udc8f][\udc80-\udcbf]{2}|[\udcf1-\udcf3][\udc80-\udcbf]{3}/g;

/** Raw bytes that make a character become it; the others stay. */
export function textOf(text: string): string {
  if (!/[\udc80-\udcff]/.test(text)) return text;
  return text.replace(CHARACTERS, (found) => decodeUtf8(bytesOf(found)));
}

/** What is no ASCII becomes its bytes: the text as a program sees it that knows no locale. */
export function inBytes(text: string): string {
  // eslint-disable-next-line no-control-regex -- all of ASCII
  if (/^[\x00-\x7f]*$/.test(text)) return text;
  return Array.from(bytesOf(text), rawByte).join('');
}

/** Bytes as a text that loses none of them. */
export function readBytes(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes);
  return text.includes('\ufffd') ? textOf(Array.from(bytes, rawByte).join('')) : text;
}
