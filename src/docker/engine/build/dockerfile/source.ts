/**
 * Sources for COPY and ADD: the build context or another image's root, as a filesystem whose symlinks resolve
 * only within it, plus digests of the copied files (moby `builder/remotecontext`).
 */
import type { HashedFile } from './cache-cause.ts';
import { down, encodeUtf8, flattened } from '../../../../lib/base/index.ts';
import type { FileSystem, Inode } from '../../../../linux/kernel/index.ts';
import { digestOf, sha256Hex } from '../../../content/index.ts';
import { cleanPath } from '../../../../lib/go-compat/index.ts';

export interface Found {
  readonly inode: Inode;
  /** The path relative to the root, with symlinks resolved; '' for the root. */
  readonly path: string;
}

const LINKS_MAX = 255;

/**
 * Looks up a path, resolving symlinks within the filesystem (`FollowSymlinkInScope` and `Stat`). Returns
 * undefined if the path does not exist.
 */
export function findIn(fs: FileSystem, path: string): Found | undefined {
  const { known, rest } = resolveIn(fs, path);
  return rest.length === 0 ? known : undefined;
}

export interface Resolved {
  /** The longest prefix of the path that exists. */
  readonly known: Found;
  /** The trailing components of the path that don't exist yet. */
  readonly rest: readonly string[];
}

/** Resolves symlinks without leaving the root. Missing trailing components are returned separately. */
export function resolveIn(fs: FileSystem, path: string): Resolved {
  const pending = cleanPath(`/${path}`)
    .split('/')
    .filter((part) => part !== '');
  let trail: { name: string; inode: Inode }[] = [];
  let links = 0;
  const here = () => trail.at(-1)?.inode ?? fs.root;
  const found = (): Found => ({ inode: here(), path: trail.map(({ name }) => name).join('/') });
  while (pending.length > 0) {
    const name = pending.shift()!;
    if (name === '.' || name === '') continue;
    if (name === '..') {
      trail = trail.slice(0, -1);
      continue;
    }
    const at = here();
    const next = at.type === 'dir' ? fs.lookup(at, name) : undefined;
    if (!next || links > LINKS_MAX) return { known: found(), rest: [name, ...pending] };
    if (next.type !== 'symlink') {
      trail.push({ name, inode: next });
      continue;
    }
    links++;
    const target = fs.readlink(next);
    if (target.startsWith('/')) trail = [];
    pending.unshift(...target.split('/').filter((part) => part !== ''));
  }
  return { known: found(), rest: [] };
}

/** Walks a directory in `filepath.Walk`'s order, with paths relative to the filesystem's root. */
export const walkIn = (fs: FileSystem, from: Found): Generator<Found> =>
  flattened(walkBelow(fs, from));

function* walkBelow(fs: FileSystem, from: Found): Generator<Found> {
  const names = fs
    .entries(from.inode)
    .map((entry) => entry.name)
    .sort(compareBytes);
  for (const name of names) {
    const inode = fs.lookup(from.inode, name);
    if (!inode) continue;
    const found = { inode, path: from.path === '' ? name : `${from.path}/${name}` };
    yield found;
    if (inode.type === 'dir') yield* down(walkBelow(fs, found));
  }
}

function compareBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

export function readAll(fs: FileSystem, inode: Inode): Uint8Array {
  return fs.read(inode, 0, fs.stat(inode).size);
}

/** Digest of a file's header, without timestamps, and its content (`tarsum` version 1). */
export function hashEntry(
  fs: FileSystem,
  { inode, path }: Found,
  owners: ReadonlyMap<string, string>,
  looked?: Map<string, HashedFile>,
): string {
  const { type, mode, uid, gid, size, rdev } = fs.stat(inode);
  const link = type === 'symlink' ? fs.readlink(inode) : '';
  const content = type === 'file' ? digestOf(readAll(fs, inode)) : '';
  const fields = [
    path,
    type,
    mode,
    uid,
    gid,
    type === 'file' ? size : 0,
    link,
    rdev,
    content,
    owners.get(path) ?? '',
  ];
  const hash = sha256Hex(encodeUtf8(fields.join('\0')));
  if (type !== 'dir')
    looked?.set(path, { digest: `sha256:${hash}`, mode, content: content + link });
  return hash;
}

/** Combines several hashes into one, prefixed with `kind`, like moby's `hashStringSlice`. */
export function hashAll(kind: string, hashes: readonly string[]): string {
  return `${kind}:${sha256Hex(hashes.join(','))}`;
}
