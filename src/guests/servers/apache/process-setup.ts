/** Apache's PID file and the user that serves requests (`mod_unixd`). One process plays parent and children. */
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { findUser } from '../gosu.ts';
import { errorOf, isRoot, numberedError } from '../privileges.ts';
import { writeRemark } from './logs.ts';

export interface ProcessSetup {
  readonly name: string;
  readonly pidFile: string;
  readonly user: string | undefined;
  readonly group: string | undefined;
}

/** Writes the PID file and drops root until the next reload. Returns false after logging a fatal error. */
export function* setUpProcess(
  { name, pidFile, user, group }: ProcessSetup,
  log: number,
): Sys<boolean> {
  yield* sys.attempt(sys.makeParents(pidFile));
  const error = yield* errorOf(sys.writeFile(pidFile, `${yield* sys.getpid()}\n`, 0o644));
  if (error) {
    const cause = `(${numberedError(error, ')')}: AH00099: could not create ${pidFile}`;
    for (const text of [cause, `AH00100: ${name}: could not log pid to file ${pidFile}`])
      yield* writeRemark(log, { module: 'core', level: 'error', text });
    return false;
  }
  if (user === undefined || !(yield* isRoot())) return true;
  const found = yield* findUser((group ? `${user}:${group}` : user).replaceAll('#', ''));
  if (typeof found === 'string') {
    yield* sys.write(2, `AH00543: ${name}: bad user name ${user}\n`);
    return false;
  }
  // Without the capabilities, Apache logs an alert and keeps serving as root.
  if (yield* errorOf(sys.setuid({ ...found.identity, savedUid: 0 }))) {
    const text = `(1)Operation not permitted: AH02156: setgid: unable to set group id to Group ${found.identity.gid}`;
    yield* writeRemark(log, { module: 'unixd', level: 'alert', text });
  }
  return true;
}
