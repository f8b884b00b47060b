/**
 * `docker-entrypoint.sh` of the postgres images: the first start makes a cluster, runs what lies in
 * /docker-entrypoint-initdb.d by a server that only the container reaches, and then starts the real one.
 */
import { rejection } from '../../../api/index.ts';
import { MILLISECOND_US, wordTable } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { fileEnv, fileEnvError } from '../file-env.ts';
import { reportIgnored, variablesMatching } from '../ignored-settings.ts';
import { SCRIPTS, runInitScripts } from '../init-scripts.ts';
import { scriptStep } from '../privileges.ts';
import { initdbError, majorOf, oldDatabases, prepareDirectories } from './data-directory.ts';
import { newCluster } from '../sql/cluster.ts';
import { saveCluster } from '../sql/data-files.ts';
import { inBash, lastExec, run, spawn } from '../last-exec.ts';
import {
  PROGRESS,
  NO_PASSWORD,
  OPEN_WARNING,
  TRUST_WARNING,
  initdbText,
  oldDatabasesText,
} from './entrypoint-text.ts';
import { LOCAL_RULES } from './configuration.ts';

/** What initdb needs. */
const INITDB_US = 1_400_000;

interface Settings {
  readonly password: string;
  readonly user: string;
  readonly database: string;
  readonly isTrusting: boolean;
}

export function* postgresEntrypoint(start: ProcessStart): Sys<number> {
  const given = start.argv.slice(1);
  const args = given[0]?.startsWith('-') === true ? ['postgres', ...given] : given;
  const wantsHelp = args.some((arg) => /^(-\?|--help|-V|--version)$/.test(arg));
  if (args[0] === 'postgres' && !wantsHelp) {
    const code = yield* prepare(start, args);
    if (code !== undefined) return code;
  }
  return yield* lastExec(inBash(351), args, start.env);
}

/** Returns an exit code if the entrypoint ends without starting the server. */
function* prepare(start: ProcessStart, args: readonly string[]): Sys<number | undefined> {
  const { env } = start;
  const settings = yield* settingsOf(env);
  if (typeof settings === 'string') {
    yield* sys.write(2, settings);
    return 1;
  }
  const folder = env['PGDATA'] ?? '/var/lib/postgresql/data';
  if (!(yield* prepareDirectories(folder))) return 1;
  if (yield* sys.exists(`${folder}/PG_VERSION`)) {
    yield* sys.evidence({ kind: 'data-found', path: folder });
    yield* sys.write(1, PROGRESS.existing);
    return undefined;
  }
  const old = yield* oldDatabases(folder, env['PG_MAJOR'] ?? '');
  if (old.length > 0) {
    yield* sys.evidence(rejection('data-moved'));
    yield* sys.write(2, oldDatabasesText(old));
    return 1;
  }
  if (settings.password === '' && !settings.isTrusting) {
    yield* sys.evidence(rejection('no-password', 'POSTGRES_PASSWORD'));
    yield* sys.write(2, NO_PASSWORD);
    return 1;
  }
  if (settings.isTrusting)
    yield* sys.write(2, 'POSTGRES_HOST_AUTH_METHOD' in start.env ? TRUST_WARNING : OPEN_WARNING);
  if (!(yield* scriptStep('ls', `${SCRIPTS}/`, sys.readdir(SCRIPTS)))) return 2;
  const ignored = settings.isTrusting ? /^POSTGRES_INITDB_/ : /^POSTGRES_(INITDB|HOST_AUTH)_/;
  yield* reportIgnored('postgres', variablesMatching(env, ignored));
  const exported = {
    POSTGRES_USER: settings.user,
    POSTGRES_DB: settings.database,
    POSTGRES_PASSWORD: settings.password,
  };
  return yield* initialize({ ...start, env: { ...env, ...exported } }, args, settings, folder);
}

function* settingsOf(env: ProcessStart['env']): Sys<Settings | string> {
  const password = yield* fileEnv(env, 'POSTGRES_PASSWORD');
  if ('wrong' in password) return fileEnvError(password.wrong, 21);
  const user = yield* fileEnv(env, 'POSTGRES_USER', 'postgres');
  if ('wrong' in user) return fileEnvError(user.wrong, 21);
  const database = yield* fileEnv(env, 'POSTGRES_DB', user.value);
  if ('wrong' in database) return fileEnvError(database.wrong, 21);
  return {
    password: password.value,
    user: user.value,
    database: database.value,
    isTrusting:
      env['POSTGRES_HOST_AUTH_METHOD'] === 'trust' ||
      (password.value === '' && !asksForPassword(env['PG_VERSION'] ?? '')),
  };
}

/** The first release of each series whose image does not start without a password. */
const ASKING: Readonly<Record<string, number>> = wordTable({
  '12': 2,
  '11': 7,
  '10': 12,
  '9.6': 17,
  '9.5': 21,
  '9.4': 26,
});
function asksForPassword(version: string): boolean {
  const [, series = '', release = ''] = /^(9\.\d+|\d+)\.(\d+)/.exec(version) ?? [];
  if (series.startsWith('9.') && !Object.hasOwn(ASKING, series)) return false;
  return Number(release) >= (ASKING[series] ?? 0);
}

function* initialize(
  start: ProcessStart,
  args: readonly string[],
  settings: Settings,
  folder: string,
): Sys<number | undefined> {
  const isAlpine = !(start.env['PG_VERSION'] ?? '').includes('-');
  const says = initdbText(folder, isAlpine);
  const error = yield* initdbError(folder);
  if (error !== undefined) {
    yield* sys.write(1, says.begin.slice(0, says.begin.indexOf('fixing permissions')));
    yield* sys.write(2, `initdb: error: ${error}\n`);
    return 1;
  }
  yield* sys.write(1, says.begin);
  yield* sys.sleep(INITDB_US);
  const { user, password, database, isTrusting } = settings;
  const major = majorOf(start.env['PG_VERSION'] ?? '16');
  yield* sys.writeFile(`${folder}/PG_VERSION`, `${major}\n`, 0o600);
  yield* sys.writeFile(`${folder}/postgresql.conf`, "listen_addresses = '*'\n", 0o600);
  const method = isTrusting ? 'trust' : 'scram-sha-256';
  yield* sys.writeFile(
    `${folder}/pg_hba.conf`,
    `${LOCAL_RULES}host all all all ${method}\n`,
    0o600,
  );
  yield* saveCluster(
    folder,
    newCluster(['postgres', 'template1'], { [user]: isTrusting ? '' : password }),
  );
  yield* sys.write(1, says.end);
  yield* sys.write(2, says.warning);
  yield* sys.write(1, says.hint);
  yield* sys.write(1, 'waiting for server to start....');
  const port = start.env['PGPORT'] || '5432';
  const server = yield* spawn(start, [...args, '-c', 'listen_addresses=', '-p', port]);
  // The temporary server has only its socket, whatever PGHOST says.
  const local = { ...start, env: { ...start.env, PGHOST: '' } };
  if (!(yield* untilReady(local, user, server))) {
    yield* sys.write(1, ' stopped waiting\n');
    yield* sys.write(2, 'pg_ctl: could not start server\nExamine the log output.\n');
    return 1;
  }
  yield* sys.write(1, ' done\nserver started\n');
  const psql = ['psql', '-v', 'ON_ERROR_STOP=1', '--username', user, '--no-password'];
  if (database !== 'postgres')
    yield* run(local, [...psql, '--dbname', 'postgres', '-c', `CREATE DATABASE "${database}"`]);
  yield* sys.write(1, '\n');
  if ((yield* sys.readdir(SCRIPTS)).length === 0)
    yield* sys.write(1, `\n/usr/local/bin/docker-entrypoint.sh: ignoring ${SCRIPTS}/*\n\n`);
  const code = yield* runInitScripts(start, {
    files: /\.sql(\.(gz|xz|zst))?$/,
    input: '-f',
    line: 177,
    client: 'PGHOST= psql -v ON_ERROR_STOP=1 -w -U "$POSTGRES_USER" -d "$POSTGRES_DB"',
    alias: 'psql',
    log: (text) => `echo "${text}"`,
  });
  if (code !== undefined) return code;
  yield* sys.write(1, 'waiting for server to shut down....');
  yield* sys.kill(server, 'INT');
  yield* sys.waitpid(server);
  yield* sys.write(1, ' done\nserver stopped\n');
  yield* sys.write(1, PROGRESS.complete);
  return undefined;
}

function* untilReady(start: ProcessStart, user: string, server: number): Sys<boolean> {
  for (let i = 0; i < 50; i++) {
    yield* sys.sleep(40 * MILLISECOND_US);
    if ((yield* run(start, ['pg_isready', '-q', '-U', user])) === 0) break;
    if (yield* sys.waitpidNow(server)) return false;
  }
  return true;
}
