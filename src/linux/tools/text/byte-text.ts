/** Bytes as a text of one character each, for tools that must not mind what the bytes mean. */
import { bytesOfText, decodeUtf8, encodeUtf8, textOfBytes } from '../../../lib/base';

export { bytesOfText as fromByteText, textOfBytes as toByteText };

/** What a person typed, as it is in memory. */
export const typedBytes = (text: string): string => textOfBytes(encodeUtf8(text));
export const readableText = (text: string): string => decodeUtf8(bytesOfText(text));
