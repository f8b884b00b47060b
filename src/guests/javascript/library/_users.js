/** The accounts in /etc/passwd and /etc/group, for `os` and `process`. */
'use strict';
function rows(path) {
  try {
    return $.readText(path)
      .split('\n')
      .map((line) => line.split(':'));
  } catch {
    return [];
  }
}
function idOf(path, kind, id) {
  if (typeof id === 'number') return id;
  const row = rows(path).find(([name]) => name === id);
  if (row) return +row[2];
  const error = new Error(`${kind} identifier does not exist: ${id}`);
  throw Object.assign(error, { code: 'ERR_UNKNOWN_CREDENTIAL' });
}
const gidOf = (group) => idOf('/etc/group', 'Group', group);
function become(syscall, change) {
  const own = $.who();
  const { uid, gid, groups } = { ...own, ...change };
  if ((own.uid === 0 || !change.groups) && $.become(uid, gid, groups)) return;
  const error = new Error('EPERM, Operation not permitted');
  throw Object.assign(error, { errno: 1, code: 'EPERM', syscall });
}
const setgroups = (groups) => become('setgroups', { groups: groups.map(gidOf) });
module.exports = {
  /** `syscall` is the libuv function that fails for a user without an account. */
  current(syscall) {
    const { uid } = $.who();
    const row = rows('/etc/passwd').find((each) => each[2] === String(uid));
    if (row) return { uid, gid: +row[3], username: row[0], homedir: row[5], shell: row[6] };
    const info = { errno: -2, code: 'ENOENT', message: 'no such file or directory', syscall };
    const text = `A system error occurred: ${syscall} returned ENOENT (${info.message})`;
    const error = Object.defineProperty(new Error(text), 'name', { value: 'SystemError' });
    throw Object.assign(error, { code: 'ERR_SYSTEM_ERROR', info, errno: -2, syscall });
  },
  setuid: (user) => become('setuid', { uid: idOf('/etc/passwd', 'User', user) }),
  setgid: (group) => become('setgid', { gid: gidOf(group) }),
  setgroups,
  initgroups(user, group) {
    const name = rows('/etc/passwd').find((row) => row[2] === String(user))?.[0] ?? user;
    const member = rows('/etc/group').filter((row) => row[3]?.split(',').includes(name));
    setgroups([group, ...member.map((row) => +row[2])]);
  },
};
