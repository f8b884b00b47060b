/**
 * Path resolution: components, '.', '..', symlinks, mounts, search permission. Models `fs/namei.c`, including
 * its limits: 40 symlinks, 255 bytes per name and 4096 per path.
 */
import { memoized } from '../../../lib/base/index.ts';
import { capable } from '../capabilities.ts';
import type { Description } from '../descriptors.ts';
import type { Credentials } from '../process.ts';
import { SysError } from '../syscalls.ts';
import type { FileStat } from '../syscalls.ts';
import { type MountNamespace, type Mount, type VfsPath, sameVfsPath } from './mounts.ts';

const LINKS_MAX = 40;
export const NAME_BYTES_MAX = 255;
const PATH_BYTES_MAX = 4096;

/** The starting point and credentials for path resolution. */
export interface Walker {
  readonly namespace: MountNamespace;
  readonly root: VfsPath;
  readonly cwd: VfsPath;
  readonly credentials: Credentials;
  /** Only a process's lookups may have side effects. The page's must not. */
  readonly isProcess?: boolean;
}

/** The result of resolving a path. */
export interface Walked {
  /** The resolved location; undefined if `parent` has no entry with that name. */
  readonly place: VfsPath | undefined;
  /** Directory containing the last component, for creating and removing entries. */
  readonly parent: VfsPath;
  /** Last component; '.', '..' and '' (the root) cannot be created or removed. */
  readonly name: string;
  /** The path ended in a slash, so it must be a directory. */
  readonly trailingSlash: boolean;
  /** Set when a procfs link led to an open file that is not in any filesystem. */
  readonly description?: Description;
}

export type AccessMask = number;
export const READ = 4;
export const WRITE = 2;
export const EXECUTE = 1;

/** True if the credentials allow the requested access (generic_permission with root's capabilities). */
export function permits(
  stat: Pick<FileStat, 'type' | 'mode' | 'uid' | 'gid'>,
  who: Credentials,
  want: AccessMask,
): boolean {
  if (capable(who, 'DAC_OVERRIDE')) {
    const needsBit = (want & EXECUTE) !== 0 && stat.type !== 'dir';
    return !needsBit || (stat.mode & 0o111) !== 0;
  }
  const isMember = who.gid === stat.gid || (who.groups?.includes(stat.gid) ?? false);
  const shift = who.uid === stat.uid ? 6 : isMember ? 3 : 0;
  return ((stat.mode >> shift) & 7 & want) === want;
}

export function requireAccess(place: VfsPath, who: Credentials, want: AccessMask): void {
  const { inode } = place;
  if (!permits(inode.fs.permissions?.(inode) ?? inode.fs.stat(inode), who, want))
    throw new SysError('EACCES');
}

interface WalkState {
  links: number;
  description: Description | undefined;
}

/** Resolves a path. `follow` says whether to follow a symlink in the last component. */
export function walk(walker: Walker, path: string, follow: boolean): Walked {
  if (path === '') throw new SysError('ENOENT');
  if (path.length >= PATH_BYTES_MAX) throw new SysError('ENAMETOOLONG');
  return walkFrom(walker, walker.cwd, path, follow, { links: 0, description: undefined });
}

/**
 * Splits a path into its components. The result is cached, because all nodes and containers resolve the same few
 * paths over and over.
 */
const componentsOf = memoized(1024, (path: string) =>
  path.split('/').filter((part) => part !== ''),
);

function walkFrom(
  walker: Walker,
  start: VfsPath,
  path: string,
  follow: boolean,
  state: WalkState,
): Walked {
  const parts = componentsOf(path);
  const trailingSlash = path.endsWith('/') && parts.length > 0;
  let at = path.startsWith('/') ? walker.root : start;
  let parent = at;
  if (parts.length === 0) return { place: at, parent: at, name: '', trailingSlash: false };
  for (let i = 0; i < parts.length; i++) {
    const name = parts[i]!;
    const last = i === parts.length - 1;
    parent = requireDirectory(at, walker.credentials);
    if (name === '.') continue;
    if (name === '..') {
      at = stepUp(walker, at);
      continue;
    }
    if (name.length > NAME_BYTES_MAX) throw new SysError('ENAMETOOLONG');
    const found = at.inode.fs.lookup(at.inode, name);
    if (!found) {
      if (last) return { place: undefined, parent: at, name, trailingSlash };
      throw new SysError('ENOENT');
    }
    const step = walker.namespace.enter({ mount: at.mount, inode: found });
    if (walker.isProcess) step.inode.writer?.flush();
    if (step.inode.type !== 'symlink' || (last && !follow && !trailingSlash)) {
      at = step;
      continue;
    }
    const led = followLink(walker, parent, step, state);
    if (state.description && last)
      return { place: undefined, parent, name, trailingSlash, description: state.description };
    if (state.description) throw new SysError('ENOTDIR');
    if (!led.place) {
      // A dangling symlink: O_CREAT creates its target.
      if (last) return { ...led, trailingSlash: trailingSlash || led.trailingSlash };
      throw new SysError('ENOENT');
    }
    at = led.place;
  }
  if (trailingSlash && at.inode.type !== 'dir') throw new SysError('ENOTDIR');
  return { place: at, parent, name: parts[parts.length - 1]!, trailingSlash };
}

function followLink(walker: Walker, dir: VfsPath, link: VfsPath, state: WalkState): Walked {
  state.links++;
  if (state.links > LINKS_MAX) throw new SysError('ELOOP');
  const { inode } = link;
  const magic = inode.fs.magicTarget?.(inode);
  if (magic?.place) {
    const place = { mount: magic.place.mount as Mount, inode: magic.place.inode };
    return { place, parent: dir, name: '', trailingSlash: false };
  }
  if (magic?.description) {
    state.description = magic.description;
    return { place: undefined, parent: dir, name: '', trailingSlash: false };
  }
  const target = inode.fs.readlink(inode);
  if (target === '') throw new SysError('ENOENT');
  return walkFrom(walker, dir, target, true, state);
}

function requireDirectory(place: VfsPath, who: Credentials): VfsPath {
  if (place.inode.type !== 'dir') throw new SysError('ENOTDIR');
  if (!capable(who, 'DAC_OVERRIDE')) requireAccess(place, who, EXECUTE);
  return place;
}

function stepUp(walker: Walker, at: VfsPath): VfsPath {
  if (sameVfsPath(at, walker.root)) return at;
  const up = walker.namespace.parentOf(at);
  return up ? walker.namespace.enter(up) : at;
}

/** Resolves a path that must exist. */
export function find(walker: Walker, path: string, follow = true): VfsPath {
  const walked = walk(walker, path, follow);
  if (!walked.place) throw new SysError('ENOENT');
  return walked.place;
}

/** Follows symlinks in the last component of `path` and returns the final path. */
export function behindLinks(walker: Walker, path: string): string {
  let file = path;
  for (let links = 0; links < LINKS_MAX; links++) {
    const { inode } = find(walker, file, false);
    if (inode.type !== 'symlink') break;
    const target = inode.fs.readlink(inode);
    file = target.startsWith('/') ? target : `${file.slice(0, file.lastIndexOf('/') + 1)}${target}`;
  }
  return file;
}

/**
 * Returns the absolute path of a directory, or of any file whose name is known. Returns undefined if it can't
 * be reached from `root`.
 */
export function pathOf(
  namespace: MountNamespace,
  root: VfsPath,
  place: VfsPath,
): string | undefined {
  const names: string[] = [];
  let at = place;
  for (let depth = 0; depth < PATH_BYTES_MAX; depth++) {
    if (sameVfsPath(at, root)) return `/${names.reverse().join('/')}`;
    const covered = uncover(at);
    const up = namespace.parentOf(at);
    if (!up || sameVfsPath(up, at)) return up ? `/${names.reverse().join('/')}` : undefined;
    const name = nameIn(up, covered);
    if (name === undefined) return undefined;
    names.push(name);
    at = namespace.enter(up);
  }
  return undefined;
}

/** The inode as its parent directory sees it: for the root of a mount, the mount point. */
function uncover(place: VfsPath): VfsPath {
  let at = place;
  while (at.inode === at.mount.root && at.mount.parent && at.mount.mountPoint)
    at = { mount: at.mount.parent, inode: at.mount.mountPoint };
  return at;
}

function nameIn(dir: VfsPath, child: VfsPath): string | undefined {
  const { fs } = dir.inode;
  const { name } = child.inode;
  if (name && fs.lookup(dir.inode, name) === child.inode) return name;
  for (const entry of fs.entries(dir.inode))
    if (fs.lookup(dir.inode, entry.name) === child.inode) return entry.name;
  return undefined;
}
