/** Checks of PostgreSQL's data directory by the image's entrypoint, initdb and the server (`miscinit.c`). */
import { english } from '../../../lib/base/index.ts';
import { rejection } from '../../../api/index.ts';
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';
import { errorOf, isRoot, scriptStep, switchUser, takeOwnership } from '../privileges.ts';
import { log } from './query.ts';

export const SOCKETS = '/var/run/postgresql';
const HOME = '/var/lib/postgresql';

/** Creates the directories and switches to the postgres user. Returns false after printing an error. */
export function* prepareDirectories(folder: string): Sys<boolean> {
  if (!(yield* scriptStep('mkdir', folder, sys.makeDirectories(folder)))) return false;
  // The script continues if one of these three fails.
  yield* scriptStep('chmod', folder, sys.chmod(folder, 0o700));
  yield* scriptStep('mkdir', SOCKETS, sys.makeDirectories(SOCKETS));
  yield* scriptStep('chmod', SOCKETS, sys.chmod(SOCKETS, 0o3775));
  if (!(yield* isRoot())) return true;
  if (!(yield* takeOwnership('postgres', [folder, SOCKETS]))) return false;
  return (
    (yield* switchUser('postgres')) && ((yield* isRoot()) || (yield* prepareDirectories(folder)))
  );
}

/** Data or mounts in the places that images before version 18 used. */
export function* oldDatabases(folder: string, major: string): Sys<string[]> {
  if (folder !== `${HOME}/${major}/docker`) return [];
  const versions = (yield* sys.readdir(HOME)).map(({ name }) => `${HOME}/${name}/docker`);
  const found: string[] = [];
  for (const path of [HOME, `${HOME}/data`, ...versions])
    if (yield* sys.exists(`${path}/PG_VERSION`)) found.push(path);
  if (found.length > 0 || Number(major) < 18) return found;
  const isMounted = (yield* sys.readText('/proc/mounts')).includes(` ${HOME}/data `);
  return isMounted ? [`${HOME}/data (unused mount/volume)`] : [];
}

/** The reason that initdb can't use a directory, if any. */
export function* initdbError(folder: string): Sys<string | undefined> {
  const failed = (action: string, { errno }: SysError, path = folder) =>
    `could not ${action} directory "${path}": ${errnoText(errno)}`;
  const entries = yield* sys.attempt(sys.readdir(folder));
  if (entries instanceof SysError) return failed('access', entries);
  if (entries.length > 0) {
    yield* sys.evidence(rejection('data-not-empty', folder));
    const text = `directory "${folder}" exists but is not empty\ninitdb: `;
    const names = entries.map(({ name }) => name).filter((name) => name !== 'lost+found');
    if (names.some((name) => !name.startsWith('.')))
      return `${text}hint: If you want to create a new database system, either remove or empty the directory "${folder}" or run initdb with an argument other than "${folder}".`;
    const found =
      names.length < entries.length ? 'lost+found directory' : 'dot-prefixed/invisible file';
    return `${text}detail: It contains a ${found}, perhaps due to it being a mount point.
initdb: hint: Using a mount point directly as the data directory is not recommended.
Create a subdirectory under the mount point.`;
  }
  const denied = yield* errorOf(sys.chmod(folder, 0o700));
  if (denied) return failed('change permissions of', denied);
  for (const path of ['pg_wal', 'global', 'base'].map((name) => `${folder}/${name}`)) {
    const error = yield* errorOf(sys.mkdir(path, 0o700));
    if (error) return failed('create', error, path);
  }
  return undefined;
}

function* fatal(text: string, more?: string, level = 'DETAIL'): Sys<false> {
  yield* log(text, 'FATAL');
  if (more !== undefined) yield* log(more, level);
  return false;
}

/** Checks the directory's owner, mode and version, and locks it. Returns false after logging an error. */
export function* openDataDirectory(folder: string, version: string): Sys<boolean> {
  const { uid, mode } = yield* sys.stat(folder);
  if (uid !== (yield* sys.getuid()).uid) {
    yield* sys.evidence(rejection('data-owner', folder));
    const hint = 'The server must be started by the user that owns the data directory.';
    return yield* fatal(`data directory "${folder}" has wrong ownership`, hint, 'HINT');
  }
  if (mode & 0o027) {
    const detail = 'Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).';
    return yield* fatal(`data directory "${folder}" has invalid permissions`, detail);
  }
  const path = `${folder}/PG_VERSION`;
  const major = yield* sys.attempt(sys.readText(path));
  if (major instanceof SysError)
    return yield* fatal(`could not open file "${path}": ${errnoText(major.errno)}`);
  if (major.trim() !== majorOf(version)) {
    yield* sys.evidence(rejection('data-version', major.trim(), majorOf(version)));
    const detail = `The data directory was initialized by PostgreSQL version ${major.trim()}, which is not compatible with this version ${version}.`;
    return yield* fatal('database files are incompatible with server', detail);
  }
  // The real lock is a PID, which means nothing in another container, so a second server starts too.
  if (yield* errorOf(sys.flock(yield* sys.open(path, { read: true }), 'exclusive', true)))
    yield* sys.notice(
      'postgres',
      english`Two servers share a data directory. Real PostgreSQL would corrupt it, which isn't simulated.`,
    );
  return yield* createLockFile(`${folder}/postmaster.pid`, 'postmaster.pid');
}

export const majorOf = (version: string): string => /^(9\.)?\d+/.exec(version)?.[0] ?? '';

export function* createLockFile(path: string, shown = path): Sys<boolean> {
  const error = yield* errorOf(sys.writeFile(path, `${yield* sys.getpid()}\n`, 0o600));
  if (!error) return true;
  const action = error.errno === 'ENOSPC' ? 'write' : 'create';
  return yield* fatal(`could not ${action} lock file "${shown}": ${errnoText(error.errno)}`);
}
