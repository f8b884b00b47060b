/** Texts that are not UTF-8: psql hands their bytes on as they are, and the server converts or refuses them. */
import { textOfBytes } from '../../../lib/base/index.ts';
import { packed, unpacked } from '../socket-server.ts';
import { SqlError } from '../sql/errors.ts';

const TAIL = '[\\x80-\\xbf]';
const LETTER = [
  `[\\xc2-\\xdf]${TAIL}`,
  `(?:\\xe0[\\xa0-\\xbf]|[\\xe1-\\xec\\xee\\xef]${TAIL}|\\xed[\\x80-\\x9f])${TAIL}`,
  `(?:\\xf0[\\x90-\\xbf]|[\\xf1-\\xf3]${TAIL}|\\xf4[\\x80-\\x8f])${TAIL}{2}`,
].join('|');
/** A letter of several bytes, or a byte that is part of none. */
const BEYOND_ASCII = new RegExp(`(${LETTER})|[\\x80-\\xff]`, 'g');
/** In psql a stray byte is half a surrogate pair, which no true text has. */
const STRAY = 0xdc00;

export const scriptText = (bytes: Uint8Array): string =>
  textOfBytes(bytes).replace(BEYOND_ASCII, (byte, letter?: string) =>
    letter === undefined ? String.fromCharCode(STRAY + byte.charCodeAt(0)) : unpacked(letter),
  );

export const scriptBytes = (text: string): string =>
  text
    .split(/([\udc80-\udcff])/u)
    .map((part, at) => (at % 2 ? String.fromCharCode(part.charCodeAt(0) - STRAY) : packed(part)))
    .join('');

/** What a client sent, one character a byte, as text. */
export function sentText(bytes: string, clientEncoding = ''): string {
  if (/^(latin-?1|iso[-_]?8859-?1)$/i.test(clientEncoding)) return bytes;
  for (const { 1: letter, index } of bytes.matchAll(BEYOND_ASCII)) {
    if (letter !== undefined) continue;
    const first = bytes.charCodeAt(index);
    const length = first < 0xc0 || first >= 0xf8 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    const told = Array.from(
      bytes.slice(index, index + length),
      (byte) => `0x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`,
    );
    const text = `invalid byte sequence for encoding "UTF8": ${told.join(' ')}`;
    throw new SqlError('said', text, { code: '22021' });
  }
  return unpacked(bytes);
}
