/** Byte strings, with one character per byte, for tools that must not interpret their input. */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../../lib/base/index.ts';

export { bytesOfText as fromByteText, textOfBytes as toByteText };

/** Converts user-typed text to its UTF-8 byte string. */
export const typedBytes = (text: string): string => textOfBytes(encodeUtf8(text));
export const readableText = (text: string): string => decodeUtf8(bytesOfText(text));
