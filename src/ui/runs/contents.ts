/**
 * Deduplication of large inputs (files, archives, request bodies). Each is stored once, by digest, and replaced by
 * a reference.
 */
import { toHex } from '../../lib/base/index.ts';
import { inBatches } from '../kit/in-slices.ts';

const LARGE = 4096;

interface Reference {
  readonly $content: string;
}

/** Replaces large byte arrays with references, and adds the arrays to `contents`. */
export async function takeOut(value: unknown, contents: Map<string, Uint8Array>): Promise<unknown> {
  if (value instanceof Uint8Array) {
    if (value.length < LARGE) return value;
    const digest = await digestOf(value);
    contents.set(digest, value);
    return { $content: digest } satisfies Reference;
  }
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return inBatches(value, (part) => takeOut(part, contents));
  const record: Record<string, unknown> = {};
  for (const [key, part] of Object.entries(value)) record[key] = await takeOut(part, contents);
  return record;
}

/** The inverse of `takeOut`. */
export function putBack(value: unknown, contents: ReadonlyMap<string, Uint8Array>): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map((part) => putBack(part, contents));
  if ('$content' in value) return contents.get((value as Reference).$content);
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, putBack(part, contents)]),
  );
}

/** WebCrypto needs a secure context, and classes often use plain HTTP. */
async function digestOf(bytes: Uint8Array): Promise<string> {
  const subtle = globalThis.crypto?.subtle as SubtleCrypto | undefined;
  if (!subtle) return toHex((await import('@noble/hashes/sha2.js')).sha256(bytes));
  return toHex(new Uint8Array(await subtle.digest('SHA-256', bytes as BufferSource)));
}
