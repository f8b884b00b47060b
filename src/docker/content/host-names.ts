/**
 * User and group names in archives. Debian's build of the Docker engine predates moby's `NoLookups` option, so
 * it writes owner names into the archives it creates, and the names affect diff IDs. They are the host's names,
 * except when the engine reads from inside a container's directory (export, cp). An ID with no known name is
 * written without one.
 */
import { groupOf, passwdOf } from './rootfs/users';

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
