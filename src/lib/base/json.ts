/** JSON for plain data that contains bytes, which are encoded as base64 under a reserved key. */
import { fromBase64, toBase64 } from './bytes.ts';

export function toJson(value: unknown): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, key, part: unknown) {
    // Read the original value, because for Node's Buffer, `part` is already the result of its toJSON().
    const original = this[key];
    return original instanceof Uint8Array ? { $bytes: toBase64(original) } : part;
  });
}

/** Nesting limit, much deeper than any real message or saved run. */
const DEPTH_MAX = 200;

/** Parses the output of `toJson`. Throws a SyntaxError if the text is not JSON or not in our format. */
export function fromJson(text: string): unknown {
  return withBytes(JSON.parse(text), 0);
}

function withBytes(value: unknown, depth: number): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (depth > DEPTH_MAX) throw new SyntaxError('nested too deeply');
  if ('$bytes' in value) return fromBase64(String(value.$bytes));
  const parts = value as Record<string, unknown>;
  for (const key of Object.keys(parts)) {
    const part = withBytes(parts[key], depth + 1);
    if (part !== parts[key]) parts[key] = part;
  }
  return value;
}
