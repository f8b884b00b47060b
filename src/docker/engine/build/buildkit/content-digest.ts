/**
 * Content digests of the files a step takes from another step's result (moby/buildkit `cache/contenthash`).
 * They cover content, mode, owner and links, but never timestamps or the selected file's own name.
 */
import {
  ignoreRules,
  isPatternFailure,
  rejection,
  shellPattern,
  type IgnoreRules,
} from '../../../../api/index.ts';
import { descend, down, encodeUtf8, memoized, type Descent } from '../../../../lib/base/index.ts';
import type { FileSystem } from '../../../../linux/kernel/index.ts';
import type { HashedFile } from '../dockerfile/cache-cause.ts';
import { BuildFailure } from '../dockerfile/failure.ts';
import { cleanPath, joinPath } from '../../../../lib/go-compat/index.ts';
import { findIn, readAll, resolveIn, walkIn, type Found } from '../dockerfile/source.ts';
import { digestOf, sha256Hex } from '../../../content/index.ts';

export interface HashedFiles {
  readonly fs: FileSystem;
  /** If given, this map is filled with the digest of each hashed file, by path. */
  readonly looked?: Map<string, HashedFile>;
  /**
   * Directory modes to hash instead of the actual ones, by path without the leading slash. A build context
   * directory is hashed with the mode it had when it was first sent (see synced-files.ts).
   */
  readonly modes: ReadonlyMap<string, number>;
  /** The release's `SHOWS_BUILD_MOUNT`. */
  readonly showsMount?: boolean;
  readonly excluded?: IgnoreRules;
}

export const BUILD_MOUNT = '/var/lib/docker/tmp/buildkit-mount000000000';

export interface Selector {
  readonly path: string;
  readonly wildcard: boolean;
  readonly follow: boolean;
  /** Patterns for the files below the path that don't count. */
  readonly excludes?: readonly string[];
}

/** Digest of everything the selectors match. Throws if the cache key cannot be computed. */
export function contentDigest(files: HashedFiles, selectors: readonly Selector[]): string {
  const parts = selectors.map((selector) => selectorDigest(files, selector));
  return parts.length === 1 ? parts[0]! : digestOf(parts.join('\0'));
}

function selectorDigest(
  all: HashedFiles,
  { path, wildcard, follow, excludes = [] }: Selector,
): string {
  const rules = excludes.length === 0 ? undefined : ignoreRules(excludes);
  const files = rules && !isPatternFailure(rules) ? { ...all, excluded: rules } : all;
  if (!wildcard || !hasWildcards(path)) return fileDigest(files, path, follow);
  const found = wildcardMatches(files.fs, path);
  if (found.length === 0) return digestOf('');
  if (found.length === 1 && follow) return fileDigest(files, found[0]!.path, true);
  const parts = found.map((match) => `${match.path}\0${fileDigest(files, match.path, follow)}`);
  return digestOf(parts.join('\0'));
}

export function hasWildcards(path: string): boolean {
  for (let i = 0; i < path.length; i++) {
    if (path[i] === '\\') i++;
    else if ('*?['.includes(path[i]!)) return true;
  }
  return false;
}

/** Returns the files that match a wildcard path, sorted by name. An invalid pattern matches nothing. */
export function wildcardMatches(fs: FileSystem, path: string): Found[] {
  const pattern = shellPattern(cleanPath(joinPath('/', path)).slice(1));
  if (!pattern) return [];
  const out: Found[] = [];
  for (const found of walkIn(fs, { inode: fs.root, path: '' }))
    if (pattern.test(found.path)) out.push(found);
  return out;
}

function fileDigest(files: HashedFiles, path: string, follow: boolean): string {
  const clean = joinPath('/', path);
  const found = locate(files, clean, follow);
  return descend(entryDigest(files, found, ''));
}

function locate(files: HashedFiles, path: string, follow: boolean): Found {
  const { fs } = files;
  if (follow) {
    const found = findIn(fs, path);
    if (found) return found;
    throw missing(files, path);
  }
  const slash = path.lastIndexOf('/');
  const dir = findIn(fs, path.slice(0, slash));
  const name = path.slice(slash + 1);
  if (dir && name === '') return dir;
  const inode = dir?.inode.type === 'dir' ? fs.lookup(dir.inode, name) : undefined;
  if (!dir || !inode) throw missing(files, path);
  return { inode, path: dir.path === '' ? name : `${dir.path}/${name}` };
}

/** Returns BuildKit's error for a missing path. */
function missing({ fs, showsMount }: HashedFiles, path: string): BuildFailure {
  const reason = rejection('no-copy-source', path);
  const slash = path.lastIndexOf('/');
  const parent = path.slice(0, slash);
  if (showsMount && parent !== '' && !findIn(fs, parent)) {
    const shown = BUILD_MOUNT + parent;
    return new BuildFailure(
      `failed to walk ${shown}: lstat ${shown}: no such file or directory`,
    ).because(reason);
  }
  const { known, rest } = resolveIn(fs, path);
  const resolved = `/${[...(known.path === '' ? [] : [known.path]), ...rest].join('/')}`;
  return new BuildFailure(`${JSON.stringify(resolved)} not found: not found`).because(reason);
}

/** Every build of a folder hashes mostly the same headers again. */
const headerDigest = memoized<string, string>(20_000, digestOf);

/** For a directory, the digest covers its metadata and all its contents. */
function* entryDigest(files: HashedFiles, found: Found, relative: string): Descent<string> {
  const { fs, modes } = files;
  const { inode, path } = found;
  const name = relative.slice(relative.lastIndexOf('/') + 1);
  const { type, mode, uid, gid, size, rdev } = fs.stat(inode);
  const content = type === 'file' ? digestOf(readAll(fs, inode)) : '';
  const link = type === 'symlink' ? fs.readlink(inode) : '';
  const counted = type === 'dir' ? (modes.get(path) ?? mode) : mode;
  const header = [type, counted, uid, gid, type === 'file' ? size : 0, link, rdev, content];
  if (type !== 'dir') {
    const text = header.join('\0');
    files.looked?.set(path, { digest: headerDigest(text), mode, content: content + link });
    return headerDigest(`${name}\0${text}`);
  }
  const parts = [[name, ...header].join('\0')];
  const names = fs
    .entries(inode)
    .map((entry) => entry.name)
    .sort();
  for (const child of names) {
    const next = fs.lookup(inode, child);
    const inner = relative === '' ? child : `${relative}/${child}`;
    if (!next || files.excluded?.matches(inner)) continue;
    const below = { inode: next, path: path === '' ? child : `${path}/${child}` };
    parts.push(yield* down(entryDigest(files, below, inner)));
  }
  return `sha256:${sha256Hex(encodeUtf8(parts.join('\0')))}`;
}
