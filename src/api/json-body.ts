/** JSON response bodies. A polling client gets the same few again and again, so their bytes are reused. */
import { encodeUtf8 } from '../lib/base/index.ts';

const MAX_BODIES = 6;
const MAX_LENGTH = 65_536;

/** A list, because comparing long strings is much faster than hashing them for a map. */
const recent: { readonly text: string; readonly bytes: Uint8Array }[] = [];

export function jsonBody(value: unknown): Uint8Array {
  const text = `${JSON.stringify(value)}\n`;
  const known = recent.find((body) => body.text === text);
  if (known) return known.bytes;
  const bytes = encodeUtf8(text);
  if (text.length <= MAX_LENGTH && recent.push({ text, bytes }) > MAX_BODIES) recent.shift();
  return bytes;
}
