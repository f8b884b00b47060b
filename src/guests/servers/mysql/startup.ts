/** Startup of mysqld and mariadbd: options, memory, and the checks of the data directory. */
import { rejection } from '../../../api/index.ts';
import { SECOND_US, english } from '../../../lib/base/index.ts';
import { SysError, errnoText, sys, type Sys } from '../../../linux/kernel/index.ts';
import { errorOf, numberedError, tryCreate } from '../privileges.ts';
import { newCluster } from '../sql/cluster.ts';
import { saveCluster } from '../sql/data-files.ts';
import { FAILURES, abort, isClassic, logError, type Flavour, type StartError } from './flavour.ts';
import type { ServerOptions } from './server-options.ts';

/** An error's number in MySQL 8, and its text. */
type Check = Sys<StartError | undefined>;

const INNODB_US = SECOND_US;
const SYSTEM_TABLES_US = 3 * SECOND_US;

/** 8.0.35 is 80035. */
const versionId = (version: string) =>
  version.split(/\D/, 3).reduce((id, part) => id * 100 + Number(part), 0);

/** Memory use of an idle server, as measured for MySQL 5.7, 8.0 and 8.4, and for MariaDB 10.11. */
export function idleBytes({ isMaria, version }: Flavour, options: ServerOptions): number {
  const id = versionId(version);
  const mysql: [number, number] = id < 80000 ? [30, 130] : id < 80400 ? [120, 230] : [190, 240];
  const [base, schema] = isMaria ? [90, 0] : mysql;
  const isOff = /^(0|off|false)$/i.test(options.get('performance-schema') ?? '');
  return (isOff || options.has('skip-performance-schema') ? base : base + schema) << 20;
}

function* writeError({ isMaria }: Flavour, path: string): Check {
  const error = yield* tryCreate(path);
  if (!error) return undefined;
  const reason = isMaria
    ? `Errcode: ${numberedError(error, ' "')}"`
    : `OS errno ${numberedError(error, ' - ')}`;
  return [1, `Can't create/write to file '${path}' (${reason})`];
}

/** Errors that stop both initialization and a normal start. */
export function* environmentError(flavour: Flavour, options: ServerOptions): Check {
  const probe = flavour.isMaria ? 'ddl_recovery.log' : 'is_writable';
  return (
    (yield* writeError(flavour, `${options.get('datadir')}/${probe}`)) ??
    (yield* writeError(flavour, `${options.get('tmpdir')}/ib${yield* sys.getpid()}`))
  );
}

/** The image's entrypoint skips its setup once this directory exists, even if the setup never finished. */
export const systemFolder = (folder: string) => `${folder}/mysql`;

/** `mysqld --initialize-insecure`. The server finds an unknown option only after it has written files. */
export function* initializeData(
  flavour: Flavour,
  options: ServerOptions,
  optionError: StartError | undefined,
): Check {
  const folder = options.get('datadir')!;
  const id = versionId(flavour.version);
  const ignored = id >= 80000 ? 'lost+found' : options.get('ignore-db-dir');
  const hasFiles = (yield* sys.readdir(folder)).some(
    ({ name }) => name[0] !== '.' && name !== ignored,
  );
  if (hasFiles && !flavour.isMaria && id >= 50700) {
    yield* sys.evidence(rejection('data-not-empty', folder));
    return [10457, '--initialize specified but the data directory has files in it. Aborting.'];
  }
  const error = yield* openData(flavour, folder);
  if (error) return error;
  yield* sys.sleep(INNODB_US);
  yield* sys.makeDirectories(systemFolder(folder));
  if (optionError) return optionError;
  yield* sys.sleep(SYSTEM_TABLES_US);
  const system = ['information_schema', 'mysql', 'performance_schema', 'sys'];
  yield* saveCluster(folder, newCluster(system, { root: '' }));
  return undefined;
}

/** Ends a failed initialization. */
export function* abortInitialization(flavour: Flavour, folder: string, error: StartError) {
  if (isClassic(flavour)) return yield* abort(flavour, ...error);
  yield* logError(flavour, ...error);
  const advice = 'You can remove all files that the server added to it.';
  const text = `The designated data directory ${folder.replace(/\/?$/, '/')} is unusable. ${advice}`;
  return yield* abort(flavour, 13236, text);
}

/** Ends a start on a data directory that has no database. */
export function* abortWithoutData(flavour: Flavour, folder: string): Sys<number> {
  if (!(yield* sys.exists(systemFolder(folder)))) return yield* abort(flavour, ...FAILURES.empty);
  yield* sys.evidence(rejection('data-unfinished', folder));
  if (!flavour.isMaria) {
    yield* sys.write(2, "mysqld: Table 'mysql.plugin' doesn't exist\n");
    const advice = 'Please perform the MySQL upgrade procedure.';
    yield* logError(flavour, 10735, `Could not open the mysql.plugin table. ${advice}`);
  }
  return yield* abort(flavour, ...FAILURES.unfinished);
}

/** Locks the system tablespace until the process exits. Here, that file holds only the server's version. */
export function* openData(flavour: Flavour, folder: string): Check {
  const path = `${folder}/ibdata1`;
  const fd = yield* sys.attempt(sys.open(path, { write: true, create: true }, 0o640));
  if (fd instanceof SysError)
    return [12271, "InnoDB: The innodb_system data file 'ibdata1' must be writable"];
  const locked: StartError = [12574, 'InnoDB: Unable to lock ./ibdata1 error: 11'];
  const aria = `mariadbd: Can't lock aria control file '${folder}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds`;
  for (let tries = 0; yield* errorOf(sys.flock(fd, 'exclusive', true)); tries++) {
    yield* sys.evidence(rejection('data-locked', folder));
    if (tries === (flavour.isMaria ? 30 : 100)) return locked;
    if (!flavour.isMaria) yield* logError(flavour, ...locked);
    else if (tries === 0) yield* logError(flavour, 0, aria);
    yield* sys.sleep(SECOND_US);
  }
  const previous = yield* sys.readText(path);
  const error = previous === '' ? undefined : yield* versionError(flavour, previous);
  if (error) yield* sys.evidence(rejection('data-version', previous, flavour.version));
  else yield* sys.writeFile(path, flavour.version);
  return error;
}

function* versionError({ isMaria, version }: Flavour, previous: string): Check {
  const from = versionId(previous);
  const to = versionId(version);
  const fromSeries = Math.floor(from / 100);
  const toSeries = Math.floor(to / 100);
  if (previous.includes('MariaDB')) {
    if (!isMaria || toSeries < fromSeries)
      yield* sys.notice(
        'mysql',
        english`MySQL and older MariaDB versions usually can't open MariaDB data. That failure isn't simulated.`,
      );
    return undefined;
  }
  if (isMaria) return from < 80000 ? undefined : [0, 'InnoDB: MySQL-8.0 tablespace in ./ibdata1'];
  if ((from < 80000 && to >= 80400) || (from < 80400 && to >= 90000))
    return [
      14060,
      `Invalid MySQL server upgrade: Cannot upgrade from ${from} to ${to}. Upgrade to next major version is only allowed from the last LTS release, which version ${from} is not.`,
    ];
  if (from <= to || from < 80000) return undefined;
  if (to < 80000)
    return [
      0,
      '[FATAL] InnoDB: Table flags are 0 in the data dictionary but the flags in file ./ibdata1 are 0x4800!',
    ];
  if (to < 80035)
    return [
      13171,
      `InnoDB: Cannot boot server version ${to} on data directory built by version ${from}. Downgrade is not supported`,
    ];
  if (fromSeries === toSeries) return undefined;
  return [
    14061,
    `InnoDB: Invalid MySQL server downgrade: Cannot downgrade from ${from} to ${to}. Downgrade is only permitted between patch releases.`,
  ];
}

export function* socketError({ isMaria }: Flavour, socket: string): Check {
  const error = yield* tryCreate(`${socket}.lock`);
  if (!error) return undefined;
  if (isMaria) return [0, `Can't start server : Bind on unix socket: ${errnoText(error.errno)}`];
  return [10273, `Could not create unix socket lock file ${socket}.lock.`];
}
