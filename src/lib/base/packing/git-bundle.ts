/** Git bundles (`gitformat-bundle`): references, and a packfile with their objects (`gitformat-pack`). */
import { sha1 } from '@noble/hashes/legacy.js';
import { inflateSync } from 'fflate';
import { concatBytes, decodeUtf8, encodeUtf8, toHex } from '../bytes.ts';
import { PackingError } from './packing-error.ts';

export interface GitObject {
  readonly type: 'commit' | 'tree' | 'blob' | 'tag';
  readonly body: Uint8Array;
}

export interface GitBundle {
  /** Object IDs by ref name: `HEAD`, `refs/heads/main`. */
  readonly refs: ReadonlyMap<string, string>;
  readonly objects: ReadonlyMap<string, GitObject>;
}

const TYPES = ['commit', 'tree', 'blob', 'tag'] as const;
const OFFSET_DELTA = 6;
const NAME_DELTA = 7;
const NAME_BYTES = 20;
/** Maximum size of a Git object; no lab has larger files. */
const OBJECT_MAX = 64 << 20;

/** Parses a bundle. Throws a PackingError with a readable message if it is invalid. */
export function readGitBundle(bytes: Uint8Array): GitBundle {
  const pack = indexOf(bytes, encodeUtf8('\n\nPACK'), 0) + 2;
  const head = decodeUtf8(bytes.subarray(0, Math.max(pack, 0))).split('\n');
  if (pack < 2 || !/^# v[23] git bundle$/.test(head[0]!))
    throw new PackingError('not a git bundle');
  if (head.some((line) => line.startsWith('-')))
    throw new PackingError(
      'this bundle holds only what is new: make it with "git bundle create FILE HEAD"',
    );
  const refs = head.flatMap((line) => {
    const [, id, name] = /^([0-9a-f]{40}) (\S+)/.exec(line) ?? [];
    return id === undefined ? [] : [[name!, id] as const];
  });
  return { refs: new Map(refs), objects: readPack(bytes, pack) };
}

function readPack(bytes: Uint8Array, start: number): Map<string, GitObject> {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const byPlace = new Map<number, GitObject>();
  const byName = new Map<string, GitObject>();
  let at = start + 12;
  for (let left = view.getUint32(start + 8); left > 0; left--) {
    const place = at;
    let byte = bytes[at++]!;
    const kind = (byte >> 4) & 7;
    let size = byte & 15;
    for (let shift = 4; byte & 128; shift += 7) size += ((byte = bytes[at++]!) & 127) * 2 ** shift;
    if (size > OBJECT_MAX) throw new PackingError('it holds a file of more than 64 MB');
    let base: GitObject | undefined;
    if (kind === OFFSET_DELTA) {
      let back = (byte = bytes[at++]!) & 127;
      while (byte & 128) back = (back + 1) * 128 + ((byte = bytes[at++]!) & 127);
      base = byPlace.get(place - back);
    } else if (kind === NAME_DELTA) {
      base = byName.get(toHex(bytes.subarray(at, at + NAME_BYTES)));
      at += NAME_BYTES;
    }
    const plain = inflateSync(bytes.subarray(at + 2), { out: new Uint8Array(size) });
    at = indexOf(bytes, checksum(plain), at + 2) + 4;
    if (at < 4 || (kind > 4 && !base)) throw new PackingError('this bundle is damaged');
    const object = base
      ? { type: base.type, body: applyDelta(base.body, plain) }
      : { type: TYPES[kind - 1]!, body: plain };
    byPlace.set(place, object);
    const name = encodeUtf8(`${object.type} ${object.body.length}\0`);
    byName.set(toHex(sha1(concatBytes([name, object.body]))), object);
  }
  return byName;
}

/**
 * Computes the Adler-32 checksum that ends a zlib stream. A Git packfile doesn't record compressed lengths, so
 * the parser finds the end of each stream by searching for this checksum.
 */
function checksum(bytes: Uint8Array): Uint8Array {
  let a = 1;
  let b = 0;
  for (const byte of bytes) {
    a = (a + byte) % 65521;
    b = (b + a) % 65521;
  }
  return Uint8Array.of(b >> 8, b & 255, a >> 8, a & 255);
}

function indexOf(bytes: Uint8Array, wanted: Uint8Array, from: number): number {
  for (let at = bytes.indexOf(wanted[0]!, from); at >= 0; at = bytes.indexOf(wanted[0]!, at + 1))
    if (wanted.every((byte, i) => bytes[at + i] === byte)) return at;
  return -1;
}

/** Applies a Git delta to its base. A delta consists of ranges copied from the base, and inserted bytes. */
function applyDelta(base: Uint8Array, delta: Uint8Array): Uint8Array {
  let at = 0;
  // The delta starts with the sizes of the base and the result.
  for (let sizes = 0; sizes < 2; at++) if (!(delta[at]! & 128)) sizes++;
  const parts: Uint8Array[] = [];
  while (at < delta.length) {
    const op = delta[at++]!;
    if (!(op & 128)) {
      parts.push(delta.subarray(at, at + op));
      at += op;
      continue;
    }
    let from = 0;
    let size = 0;
    for (let i = 0; i < 4; i++) if (op & (1 << i)) from += delta[at++]! * 2 ** (8 * i);
    for (let i = 0; i < 3; i++) if (op & (16 << i)) size += delta[at++]! * 2 ** (8 * i);
    parts.push(base.subarray(from, from + (size || 0x10000)));
  }
  return concatBytes(parts);
}
