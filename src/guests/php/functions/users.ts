/** The process's user and group, from the extension posix. */
import { sys } from '../../../linux/kernel/index.ts';
import { rowsOf } from '../../servers/gosu.ts';
import { arrayOf, record, textOf, type Value } from '../values.ts';
import { define } from './define.ts';

function* user(field: number, key: Value) {
  const row = (yield* rowsOf('/etc/passwd')).find((fields) => fields[field] === textOf(key));
  if (!row) return false;
  const [name = '', passwd = '', uid, gid, gecos = '', dir = '', shell = ''] = row;
  return record({ name, passwd, uid: Number(uid), gid: Number(gid), gecos, dir, shell });
}

function* group(field: number, key: Value) {
  const row = (yield* rowsOf('/etc/group')).find((fields) => fields[field] === textOf(key));
  if (!row) return false;
  const [name = '', passwd = '', gid, members = ''] = row;
  return record({
    name,
    passwd,
    members: arrayOf(members.match(/[^,]+/g) ?? []),
    gid: Number(gid),
  });
}

function* uid() {
  return (yield* sys.getuid()).uid;
}

function* gid() {
  return (yield* sys.getuid()).gid;
}

export const USERS = define({
  posix_getuid: uid,
  posix_geteuid: uid,
  posix_getgid: gid,
  posix_getegid: gid,
  *posix_getgroups() {
    return arrayOf([...(yield* sys.getuid()).groups]);
  },
  'posix_getpwuid/1': (_php, [id]) => user(2, id!),
  'posix_getpwnam/1': (_php, [name]) => user(0, name!),
  'posix_getgrgid/1': (_php, [id]) => group(2, id!),
  'posix_getgrnam/1': (_php, [name]) => group(0, name!),
  /** The owner of the script, not of the process. */
  *get_current_user(php) {
    const owner = (yield* sys.exists(php.file)) ? (yield* sys.stat(php.file)).uid : yield* uid();
    return (yield* rowsOf('/etc/passwd')).find((row) => row[2] === String(owner))?.[0] ?? '';
  },
});
