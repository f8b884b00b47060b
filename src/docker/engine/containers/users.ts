/** Users and groups of a container's own /etc/passwd and /etc/group (opencontainers `libcontainer/user`). */
import { decodeUtf8, memoized } from '../../../lib/base/index.ts';
import { rejection, type ApiError } from '../../../api/index.ts';
import type { UnionFs } from '../files/union-fs.ts';
import type { Inode } from '../../../linux/kernel/index.ts';

const ID_MAX = 2_147_483_647;
const RANGE = `uids and gids must be in range 0-${ID_MAX}`;

export interface ContainerUser {
  readonly uid: number;
  readonly gid: number;
  readonly home: string;
  /** Supplementary groups: the user's primary group and those that list it as a member. */
  readonly groups: readonly number[];
}

/** Reads a text file from the container's filesystem; '' if it does not exist. */
export function readContainerFile(fs: UnionFs, path: string): string {
  let at: Inode | undefined = fs.root;
  for (const part of path.split('/').filter((text) => text !== '')) {
    if (at?.type !== 'dir') return '';
    at = fs.lookup(at, part);
  }
  if (at?.type !== 'file') return '';
  return decodeUtf8(fs.read(at, 0, fs.stat(at).size));
}

/** Cached, because every health probe resolves its user. */
const rowsOf = memoized(16, (text: string) => text.split('\n').map((line) => line.split(':')));

/** Resolves the API's `Config.User`: a name or number, with or without a group. */
export function resolveUser(fs: UnionFs, spec: string): ContainerUser | ApiError {
  const [user = '', group] = spec.split(':') as [string?, string?];
  const users = rowsOf(readContainerFile(fs, '/etc/passwd'));
  const wanted = user === '' ? '0' : user;
  const entry = users.find((fields) => fields[0] === wanted || fields[2] === wanted);
  if (!entry && !/^-?\d+$/.test(wanted)) {
    const message = `unable to find user ${user}: no matching entries in passwd file`;
    return { status: 500, message, evidence: rejection('no-user', user) };
  }
  const uid = entry ? Number(entry[2]) : Number(wanted);
  if (uid < 0 || uid > ID_MAX) return { status: 500, message: RANGE };
  let gid = entry ? Number(entry[3]) : 0;
  if (group !== undefined && group !== '') {
    const found = resolveGroup(fs, group);
    if (typeof found !== 'number') {
      const message = `unable to find group ${group}: no matching entries in group file`;
      return { status: 500, message };
    }
    gid = found;
  }
  return { uid, gid, home: entry?.[5] || '/', groups: groupsOf(fs, entry?.[0], gid) };
}

function groupsOf(fs: UnionFs, name: string | undefined, gid: number): number[] {
  const groups = rowsOf(readContainerFile(fs, '/etc/group'));
  const listed = groups.filter((g) => name !== undefined && g[3]?.split(',').includes(name));
  return [gid, ...listed.map((g) => Number(g[2]))];
}

export function resolveGroup(fs: UnionFs, group: string): number | undefined {
  const groups = rowsOf(readContainerFile(fs, '/etc/group'));
  const entry = groups.find((fields) => fields[0] === group || fields[2] === group);
  if (entry) return Number(entry[2]);
  return /^\d+$/.test(group) ? Number(group) : undefined;
}
