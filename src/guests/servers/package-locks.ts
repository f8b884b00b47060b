/** The errors of package managers that can't lock their database: as another user than root, or read-only. */
import { errnoText, sys, type SysError, type Sys } from '../../linux/kernel/index.ts';
import { errorOf, numberedError } from './privileges.ts';

function* writeError(folder: string): Sys<SysError | undefined> {
  const error = yield* errorOf(sys.access(folder, { write: true }));
  return error?.errno === 'ENOENT' ? undefined : error;
}

export function* apkLockError(command: string): Sys<string | undefined> {
  const error = /^(add|del|update|upgrade)$/.test(command) && (yield* writeError('/etc/apk'));
  if (!error) return undefined;
  const reason = errnoText(error.errno);
  return `ERROR: Unable to lock database: ${reason}\nERROR: Failed to open apk database: ${reason}\n`;
}

export function* aptLockError(command: string): Sys<string | undefined> {
  if (command === 'update') {
    const error = yield* writeError('/var/lib/apt/lists');
    // Images come with an empty lists directory, so apt fails before it gets to the lock.
    return (
      error &&
      `E: List directory /var/lib/apt/lists/partial is missing. - Acquire (${numberedError(error)})\n`
    );
  }
  const isClean = command.endsWith('clean');
  if (!isClean && !/^(install|(auto-?)?(purge|remove)|(dist-)?upgrade)$/.test(command))
    return undefined;
  const error = yield* writeError(isClean ? '/var/cache/apt' : '/var/lib/dpkg');
  if (!error) return undefined;
  const lock = isClean ? '/var/cache/apt/archives/lock' : '/var/lib/dpkg/lock-frontend';
  const step = isClean
    ? 'lock directory /var/cache/apt/archives/'
    : `acquire the dpkg frontend lock (${lock}), are you root?`;
  return `E: Could not open lock file ${lock} - open (${numberedError(error)})\nE: Unable to ${step}\n`;
}
