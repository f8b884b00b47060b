/**
 * gosu and su-exec, with which the entry scripts of official images give up root: `gosu USER[:GROUP]
 * COMMAND`. The command takes the process's place, so signals reach it.
 */
import { memoized } from '../../lib/base/index.ts';
import {
  SysError,
  sys,
  type Identity,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { which } from './which.ts';

export function* gosu(start: ProcessStart): Sys<number> {
  const [, spec = '', ...command] = start.argv;
  if (command.length === 0) {
    yield* sys.write(2, 'Usage: gosu user-spec command [args]\n');
    return 1;
  }
  const user = yield* findUser(spec);
  if (typeof user === 'string') {
    yield* sys.write(2, `error: failed switching to "${spec}": ${user}\n`);
    return 1;
  }
  const path = yield* which(command[0]!, start.env['PATH'] ?? '');
  if (path === undefined) {
    const reason = 'executable file not found in $PATH';
    yield* sys.write(2, `error: exec: "${command[0]}": ${reason}\n`);
    return 1;
  }
  const error = yield* sys.attempt(sys.setuid(user.identity));
  if (error instanceof SysError) {
    yield* sys.write(2, `error: failed switching to "${spec}": operation not permitted\n`);
    return 1;
  }
  return yield* sys.exec(path, command, { ...start.env, HOME: user.home });
}

interface User {
  readonly identity: Identity;
  readonly home: string;
}

/** Names and numbers of the container's own files; what is wrong, in the words of Go's library. */
export function* findUser(spec: string): Sys<User | string> {
  const [name = '', group] = spec.split(':') as [string?, string?];
  const users = yield* rowsOf('/etc/passwd');
  const groups = yield* rowsOf('/etc/group');
  const entry = users.find((fields) => fields[0] === name || fields[2] === name);
  if (!entry && !/^\d+$/.test(name))
    return `unable to find user ${name}: no matching entries in passwd file`;
  const named = groups.find((fields) => fields[0] === group || fields[2] === group);
  if (group !== undefined && !named && !/^\d+$/.test(group))
    return `unable to find group ${group}: no matching entries in group file`;
  const own = Number(entry?.[3] ?? 0);
  const gid = group === undefined ? own : Number(named?.[2] ?? group);
  // An explicit group replaces the user's other groups.
  const member =
    entry && group === undefined
      ? groups.filter((fields) => fields[3]?.split(',').includes(entry[0]!))
      : [];
  const ids = [gid, ...member.map((fields) => Number(fields[2]))].sort((a, b) => a - b);
  return {
    identity: { uid: Number(entry?.[2] ?? name), gid, groups: [...new Set(ids)] },
    home: entry?.[5] ?? '/',
  };
}

/** Cached, because all replicas of a service read the same files. */
const rowsIn = memoized(8, (text: string) => text.split('\n').map((line) => line.split(':')));

export function* rowsOf(path: string): Sys<readonly (readonly string[])[]> {
  const text = yield* sys.attempt(sys.readText(path));
  return text instanceof SysError ? [] : rowsIn(text);
}
