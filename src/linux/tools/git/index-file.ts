/** The index (staging area): `.git/index`, format version 2. Models git 2.39 `read-cache.c`. */
import { sha1 } from '@noble/hashes/legacy.js';
import { concatBytes, decodeUtf8, encodeUtf8, toHex } from '../../../lib/base/index.ts';
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, SysError, type FileStat, type Sys } from '../../kernel/index.ts';
import { bytesOfId, type Entry } from './objects.ts';
import type { Repository } from './repository.ts';

export interface Staged extends Entry {
  /** The file's stat data when it was last read; 0 if unknown. */
  readonly mtimeUs: number;
  readonly size: number;
  /** The stages of a merge conflict: 1 base, 2 ours, 3 theirs. */
  readonly sides?: readonly (Entry | undefined)[];
}
/** Index entries, sorted by path. */
export type Index = Map<string, Staged>;

const FIXED = 62;

export function* readIndex(repo: Repository): Sys<Index> {
  const bytes = yield* sys.attempt(sys.readFile(`${repo.gitDir}/index`));
  const index: Index = new Map();
  if (bytes instanceof SysError) return index;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let at = 12;
  for (let left = view.getUint32(8); left > 0; left--) {
    const flags = view.getUint16(at + 60);
    const end = bytes.indexOf(0, at + FIXED);
    const path = decodeUtf8(bytes.subarray(at + FIXED, end));
    const entry: Staged = {
      mtimeUs: view.getUint32(at + 8) * 1e6 + Math.floor(view.getUint32(at + 12) / 1000),
      mode: view.getUint32(at + 24).toString(8),
      size: view.getUint32(at + 36),
      id: toHex(bytes.subarray(at + 40, at + 60)),
    };
    const stage = (flags >> 12) & 3;
    if (stage === 0) index.set(path, entry);
    else {
      const sides = [...(index.get(path)?.sides ?? [undefined, undefined, undefined])];
      sides[stage - 1] = { mode: entry.mode, id: entry.id };
      index.set(path, { ...entry, sides });
    }
    at += Math.ceil((end - at + 1) / 8) * 8;
  }
  return index;
}

function record(path: string, entry: Entry & Partial<Staged>, stage: number): Uint8Array {
  const name = encodeUtf8(path);
  const bytes = new Uint8Array(Math.ceil((FIXED + name.length + 1) / 8) * 8);
  const view = new DataView(bytes.buffer);
  const us = entry.mtimeUs ?? 0;
  for (const place of [0, 8]) {
    view.setUint32(place, Math.floor(us / 1e6));
    view.setUint32(place + 4, (us % 1e6) * 1000);
  }
  view.setUint32(24, parseInt(entry.mode, 8));
  view.setUint32(36, entry.size ?? 0);
  bytes.set(bytesOfId(entry.id), 40);
  view.setUint16(60, (stage << 12) | Math.min(name.length, 0xfff));
  bytes.set(name, FIXED);
  return bytes;
}

export function* writeIndex(repo: Repository, index: ReadonlyMap<string, Staged>): Sys<void> {
  const records: Uint8Array[] = [];
  for (const [path, entry] of [...index].sort(([a], [b]) => compareText(a, b))) {
    if (!entry.sides) records.push(record(path, entry, 0));
    for (const [i, side] of (entry.sides ?? []).entries())
      if (side) records.push(record(path, side, i + 1));
  }
  const head = new Uint8Array(12);
  head.set(encodeUtf8('DIRC'));
  new DataView(head.buffer).setUint32(4, 2);
  new DataView(head.buffer).setUint32(8, records.length);
  const all = concatBytes([head, ...records]);
  yield* sys.writeFile(`${repo.gitDir}/index`, concatBytes([all, sha1(all)]));
}

export const stagedAs = (entry: Entry, stat?: FileStat): Staged => ({
  mode: entry.mode,
  id: entry.id,
  mtimeUs: stat?.mtimeUs ?? 0,
  size: stat?.size ?? 0,
});
