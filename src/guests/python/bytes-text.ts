/** Bytes and their texts. */
export {
  decodeUtf8,
  encodeUtf8,
  textOfBytes as latinText,
  toHex as hexOf,
} from '../../lib/base/index.ts';

/** A surrogate pair is one character. */
export function characterCount(text: string): number {
  const pairs = /[\ud800-\udbff][\udc00-\udfff]/g;
  let count = text.length;
  while (pairs.test(text)) count--;
  return count;
}

/** `\xe9`, `\u20ac`, `\U0001f600` */
export function escaped(character: string): string {
  const code = character.codePointAt(0)!;
  const hex = code.toString(16);
  if (code < 256) return `\\x${hex.padStart(2, '0')}`;
  return code < 65_536 ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`;
}
