/** Texts have one character a byte, as PHP's have. */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../lib/base/index.ts';

export const toBytes = (text: string): string => {
  for (let i = 0; i < text.length; i++)
    if (text.charCodeAt(i) > 127) return textOfBytes(encodeUtf8(text));
  return text;
};
export const fromBytes = (text: string): string => {
  for (let i = 0; i < text.length; i++)
    if (text.charCodeAt(i) > 127) return decodeUtf8(bytesOfText(text));
  return text;
};
