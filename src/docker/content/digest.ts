/** SHA-256 digests in Docker's format. */
import { sha256 } from '@noble/hashes/sha2.js';
import type { HashJob } from '../../api/index.ts';
import { encodeUtf8, memoized, toHex } from '../../lib/base/index.ts';

/** Computes the SHA-256 of the concatenated parts. */
type Hasher = (parts: readonly Uint8Array[]) => Uint8Array;

const plainHasher: Hasher = (parts) => {
  const hash = sha256.create();
  for (const part of parts) hash.update(part);
  return hash.digest();
};
let largeHasher = plainHasher;
/** Below this size, an external hasher is not worth the call overhead. */
const LARGE_BYTES = 1 << 16;

/** Installs a hasher for large contents that is faster than JavaScript. Digests are unaffected. */
export function hashLargeWith(hasher: Hasher): void {
  largeHasher = hasher;
}

/** Precomputed digests, keyed by the content's buffer and its range in that buffer. */
const known = new WeakMap<ArrayBufferLike, Map<string, Uint8Array>>();
const placeOf = ({ byteOffset, length }: Uint8Array) => `${byteOffset}+${length}`;

/**
 * Caches a precomputed SHA-256 for content whose digest will be needed later. The content must not be
 * modified afterward.
 */
export function noteHash(content: Uint8Array, hash: Uint8Array): void {
  const places = known.get(content.buffer) ?? new Map<string, Uint8Array>();
  known.set(content.buffer, places.set(placeOf(content), hash));
}

function hashOfLarge(bytes: Uint8Array): Uint8Array {
  return known.get(bytes.buffer)?.get(placeOf(bytes)) ?? largeHasher([bytes]);
}

export function sha256Hex(data: string | Uint8Array): string {
  const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
  return toHex(bytes.length < LARGE_BYTES ? sha256(bytes) : hashOfLarge(bytes));
}

/** Returns the data's digest in the form `sha256:...`. */
export function digestOf(data: string | Uint8Array): string {
  return `sha256:${sha256Hex(data)}`;
}

export function digestOfHash(hash: Uint8Array): string {
  return `sha256:${toHex(hash)}`;
}

/** Hashes the concatenation of the parts without concatenating them. */
export function hashOfParts(parts: readonly Uint8Array[]): Uint8Array {
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  return (size < LARGE_BYTES ? plainHasher : largeHasher)(parts);
}

/**
 * Computes the hashes that a simulated node requested (see large-hashes.ts), synchronously on this thread. Used
 * in Node.js and in tests, for example.
 */
export function hashHere(job: unknown): readonly Uint8Array[] {
  return (job as HashJob).contents.map(hashOfParts);
}

/**
 * Computes a layer's chain ID (image-spec `identity.ChainID`). Layers are keyed by chain ID, because the same
 * diff ID can appear on top of different parent layers.
 */
export function chainIdOf(parent: string | undefined, diffId: string): string {
  return parent === undefined ? diffId : digestOfChain(`${parent} ${diffId}`);
}

/**
 * Hashes a parent chain ID and a diff ID. The result is cached, because every node that pulls an image computes
 * the same chain IDs.
 */
const digestOfChain = memoized<string, string>(1024, digestOf);
