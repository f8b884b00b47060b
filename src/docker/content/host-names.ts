/**
 * User and group names in tar archives. Debian's build of the Docker engine writes each file's owner names into
 * the archives it creates (it predates moby's `NoLookups` option), so the names affect diff IDs. The names come
 * from the host's passwd and group files, or from the container's for `docker export` and `docker cp`. A UID or
 * GID that is not listed there gets no name.
 */
import { groupOf, passwdOf } from './rootfs/users.ts';

function namesIn(text: string): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  for (const line of text.split('\n')) {
    const [name = '', , id] = line.split(':');
    if (id !== undefined) names.set(Number(id), name);
  }
  return names;
}

const USERS = namesIn(passwdOf('debian'));
const GROUPS = namesIn(groupOf('debian'));

export const userNamed = (uid: number): string => USERS.get(uid) ?? '';
export const groupNamed = (gid: number): string => GROUPS.get(gid) ?? '';

type Owned = { readonly uid: number; readonly gid: number };
type Named = { readonly uname: string; readonly gname: string };

export function withNames<T extends Owned>(entry: T): T & Named {
  return { ...entry, uname: userNamed(entry.uid), gname: groupNamed(entry.gid) };
}

/** Returns a function that fills in an entry's owner names from these passwd and group files. */
export function namer(passwd: string, group: string): <T extends Owned>(entry: T) => T & Named {
  const users = namesIn(passwd);
  const groups = namesIn(group);
  return (entry) => ({
    ...entry,
    uname: users.get(entry.uid) ?? '',
    gname: groups.get(entry.gid) ?? '',
  });
}
