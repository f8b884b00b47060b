/** SHA-256 as Docker writes it. */
import { sha256 } from '@noble/hashes/sha2.js';
import type { HashJob } from '../../api';
import { encodeUtf8 } from '../../lib/base';

/** SHA-256 of all parts, one after the other. */
type Hasher = (parts: readonly Uint8Array[]) => Uint8Array;

const plainHasher: Hasher = (parts) => {
  const hash = sha256.create();
  for (const part of parts) hash.update(part);
  return hash.digest();
};
let largeHasher = plainHasher;
/** Below this, no other way is worth its call. */
const LARGE_BYTES = 1 << 16;

/** Has large contents hashed by what is quicker here than JavaScript. Digests stay what they are. */
export function hashLargeWith(hasher: Hasher): void {
  largeHasher = hasher;
}

/** Digests that were made ahead, by the memory of the content and its place in that. */
const known = new WeakMap<ArrayBufferLike, Map<string, Uint8Array>>();
const placeOf = ({ byteOffset, length }: Uint8Array) => `${byteOffset}+${length}`;

/** Takes note of the SHA-256 of a content that will be asked for. Nobody writes into such bytes. */
export function noteHash(content: Uint8Array, hash: Uint8Array): void {
  const places = known.get(content.buffer) ?? new Map<string, Uint8Array>();
  known.set(content.buffer, places.set(placeOf(content), hash));
}

function hashOfLarge(bytes: Uint8Array): Uint8Array {
  return known.get(bytes.buffer)?.get(placeOf(bytes)) ?? largeHasher([bytes]);
}

function hexOf(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += byte.toString(16).padStart(2, '0');
  return text;
}

export function sha256Hex(data: string | Uint8Array): string {
  const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
  return hexOf(bytes.length < LARGE_BYTES ? sha256(bytes) : hashOfLarge(bytes));
}

/** `sha256:...` */
export function digestOf(data: string | Uint8Array): string {
  return `sha256:${sha256Hex(data)}`;
}

export function digestOfHash(hash: Uint8Array): string {
  return `sha256:${hexOf(hash)}`;
}

/** Of what the parts make together, without putting them together. */
export function hashOfParts(parts: readonly Uint8Array[]): Uint8Array {
  const size = parts.reduce((sum, part) => sum + part.length, 0);
  return (size < LARGE_BYTES ? plainHasher : largeHasher)(parts);
}

/** Does what a machine asks of its host, on this thread. */
export function hashHere(job: unknown): readonly Uint8Array[] {
  return (job as HashJob).contents.map(hashOfParts);
}

/** Chain id of a layer (image-spec `identity.ChainID`): keys layers, since diff ids may repeat. */
export function chainIdOf(parent: string | undefined, diffId: string): string {
  return parent === undefined ? diffId : digestOf(`${parent} ${diffId}`);
}
