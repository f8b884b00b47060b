/** Text compression to URL-safe base64. */
import { FlateErrorCode, Inflate, deflateSync, strFromU8, strToU8, type FlateError } from 'fflate';
import { TooLarge, concatBytes, fromBase64, toBase64 } from '../../lib/base/index.ts';
import { JSON_MAX_BYTES, RUN_TOO_LARGE } from './size-limits.ts';

const PIECE = 4096;
/**
 * Texts longer than this use faster compression. They consist mostly of file contents, for which the highest
 * level takes many seconds and gains little.
 */
const BEST_COMPRESSION_MAX = 10_000_000;

/** Why a text cannot be unpacked. */
export type Unreadable = 'cut' | 'changed' | 'too large';

/** Compresses text to URL-safe base64. Throws if the text is too large for `unpackText` to accept. */
export function packText(text: string, maxBytes = JSON_MAX_BYTES): string {
  const bytes = strToU8(text);
  if (bytes.length > maxBytes) throw new Error(RUN_TOO_LARGE);
  const level = bytes.length > BEST_COMPRESSION_MAX ? 1 : 9;
  const encoded = toBase64(deflateSync(bytes, { level }));
  return encoded.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

export function unpackText(
  encoded: string,
  maxBytes = JSON_MAX_BYTES,
): { readonly text: string } | Unreadable {
  // In truncated base64, a last group of one character doesn't encode a whole byte, so drop it.
  const packed = fromBase64(encoded.length % 4 === 1 ? encoded.slice(0, -1) : encoded);
  if (!packed) return 'changed';
  if (packed.length === 0) return 'cut';
  try {
    return { text: strFromU8(inflate(packed, maxBytes)) };
  } catch (error) {
    // untranslated: a code
    if (error instanceof TooLarge) return 'too large';
    return (error as Partial<FlateError>).code === FlateErrorCode.UnexpectedEOF ? 'cut' : 'changed';
  }
}

/** Inflates in small chunks, to catch a decompression bomb early. */
function inflate(packed: Uint8Array, maxBytes: number): Uint8Array {
  const parts: Uint8Array[] = [];
  let size = 0;
  const stream = new Inflate((part) => {
    size += part.length;
    if (size > maxBytes) throw new TooLarge();
    parts.push(part);
  });
  for (let at = 0; at < packed.length; at += PIECE) {
    stream.push(packed.subarray(at, at + PIECE), at + PIECE >= packed.length);
  }
  return concatBytes(parts);
}
