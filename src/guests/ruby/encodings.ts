/** Ruby's texts are of two kinds here: UTF-8, held as characters, and bytes. */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../lib/base/index.ts';

interface Encoded {
  text: string;
  isBinary: boolean;
}

const isAscii = (text: string) => !/[^\0-\x7f]/.test(text);

export const bytesOf = ({ text, isBinary }: Encoded): Uint8Array =>
  isBinary ? bytesOfText(text) : encodeUtf8(text);

/** The same bytes as the other kind. What is no UTF-8 stays bytes, so that nothing is lost. */
export function recode(own: Encoded, isBinary: boolean): void {
  if (own.isBinary === isBinary) return;
  if (!isAscii(own.text)) {
    const text = isBinary ? textOfBytes(bytesOf(own)) : decodeUtf8(bytesOf(own));
    if (!isBinary && textOfBytes(encodeUtf8(text)) !== own.text) return;
    own.text = text;
  }
  own.isBinary = isBinary;
}

export function appended<T extends Encoded>(own: T, more: Encoded): T {
  const other = { text: more.text, isBinary: more.isBinary };
  if (own.isBinary !== other.isBinary && !isAscii(other.text)) {
    recode(own, true);
    recode(other, true);
  }
  own.text += other.text;
  return own;
}

/** One item a character: the text itself, unless some take two of the host's. */
export const charactersOf = (text: string): string | string[] =>
  /[\ud800-\udbff]/.test(text) ? [...text] : text;
