/**
 * `docker-entrypoint.sh` of the mysql and mariadb images: the first start makes the databases, runs what
 * lies in /docker-entrypoint-initdb.d by a server that only the container reaches, then starts the real one.
 */
import { toRadix } from '../../../lib/base';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel';
import { fileEnv } from '../file-env';
import { findUser } from '../gosu';
import { timeText } from '../time-text';
import { newCluster } from '../sql/cluster';
import { loadCluster, saveCluster } from '../sql/data-files';
import { inBash, lastExec } from '../last-exec';
import { which } from '../which';
import { DATA_FOLDER } from './server';

const SCRIPTS = '/docker-entrypoint-initdb.d';
const INITIALIZE_US = 4_000_000;
const RETRY_US = 50_000;

const NO_PASSWORD = {
  MySQL: `Database is uninitialized and password option is not specified
    You need to specify one of the following as an environment variable:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD`,
  MariaDB: `Database is uninitialized and password option is not specified
\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, \
MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD`,
};

export function* mysqlEntrypoint(start: ProcessStart): Sys<number> {
  const product = start.env['MARIADB_VERSION'] === undefined ? 'MySQL' : 'MariaDB';
  const server = product === 'MySQL' ? 'mysqld' : 'mariadbd';
  const given = start.argv.slice(1);
  const args = given[0]?.startsWith('-') === true ? [server, ...given] : given;
  const wantsHelp = args.some((arg) => /^(-\?|--help|--print-defaults|-V|--version)$/.test(arg));
  if ((args[0] === server || args[0] === 'mysqld') && !wantsHelp) {
    const code = yield* prepare(start, args, product);
    if (code !== 0) return code;
  }
  return yield* lastExec(inBash(459), args, start.env);
}

function* note(text: string, level = 'Note'): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = `${timeText(unixUs).slice(0, 19)}+00:00`;
  yield* sys.write(level === 'Note' ? 1 : 2, `${time} [${level}] [Entrypoint]: ${text}\n`);
}

type Product = keyof typeof NO_PASSWORD;

function* prepare(start: ProcessStart, args: readonly string[], product: Product): Sys<number> {
  const { env } = start;
  const version = env['MARIADB_VERSION'] ?? env['MYSQL_VERSION'] ?? '';
  const hello = `Entrypoint script for ${product} Server ${version} started.`;
  yield* note(hello);
  const account = yield* findUser('mysql');
  if ((yield* sys.getuid()).uid === 0 && typeof account === 'object') {
    yield* note("Switching to dedicated user 'mysql'");
    const { uid, gid } = account.identity;
    yield* sys.chown(DATA_FOLDER, uid, gid);
    yield* sys.setuid(account.identity);
    yield* note(hello);
  }
  if (yield* loadCluster(DATA_FOLDER)) return 0;
  const settings = new Map<string, string>();
  for (const name of ['ROOT_PASSWORD', 'DATABASE', 'USER', 'PASSWORD']) {
    const own = yield* fileEnv(env, `MYSQL_${name}`);
    const maria = product === 'MariaDB' ? yield* fileEnv(env, `MARIADB_${name}`) : own;
    const chosen = 'value' in maria && maria.value === '' ? own : maria;
    if ('wrong' in chosen) {
      const text = chosen.wrong.replace('both', 'Both');
      yield* note(text.startsWith('Both') ? `${text} (but are exclusive)` : text, 'ERROR');
      return 1;
    }
    settings.set(name, chosen.value);
  }
  const isOpen = ['MYSQL_ALLOW_EMPTY_PASSWORD', 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD'];
  const isRandom = ['MYSQL_RANDOM_ROOT_PASSWORD', 'MARIADB_RANDOM_ROOT_PASSWORD'];
  const has = (names: readonly string[]) => names.some((name) => (env[name] ?? '') !== '');
  if (settings.get('ROOT_PASSWORD') === '' && !has(isOpen) && !has(isRandom)) {
    yield* note(NO_PASSWORD[product], 'ERROR');
    return 1;
  }
  return yield* initialize(start, args, product, settings, has(isRandom));
}

function* initialize(
  start: ProcessStart,
  args: readonly string[],
  product: Product,
  settings: ReadonlyMap<string, string>,
  isRandom: boolean,
): Sys<number> {
  yield* note('Initializing database files');
  yield* sys.sleep(INITIALIZE_US);
  const system = ['information_schema', 'mysql', 'performance_schema', 'sys'];
  yield* saveCluster(DATA_FOLDER, newCluster(system, { root: '' }));
  yield* note('Database files initialized');
  yield* note('Starting temporary server');
  const server = yield* spawn(start, [...args, '--skip-networking']);
  const client = product === 'MySQL' ? 'mysql' : 'mariadb';
  const admin = product === 'MySQL' ? 'mysqladmin' : 'mariadb-admin';
  while ((yield* run(start, [admin, 'ping'], false)) !== 0) yield* sys.sleep(RETRY_US);
  yield* note('Temporary server started.');
  let password = settings.get('ROOT_PASSWORD')!;
  if (isRandom) {
    password = [...(yield* sys.random(16))].map((byte) => toRadix(byte, 36)).join('');
    yield* note(`GENERATED ROOT PASSWORD: ${password}`);
  }
  const database = settings.get('DATABASE')!;
  if (database !== '') {
    yield* note(`Creating database ${database}`);
    yield* run(start, [client, '-e', `CREATE DATABASE IF NOT EXISTS \`${database}\``]);
  }
  const code = yield* runScripts(start, [client, ...(database === '' ? [] : [database])]);
  const user = settings.get('USER')!;
  const isUser = user !== '' && settings.get('PASSWORD') !== '';
  if (isUser) {
    yield* note(`Creating user ${user}`);
    if (database !== '') yield* note(`Giving user ${user} access to schema ${database}`);
  }
  yield* note('Stopping temporary server');
  yield* sys.kill(server, 'TERM');
  yield* sys.waitpid(server);
  yield* note('Temporary server stopped');
  if (code !== 0) return code;
  const kept = yield* loadCluster(DATA_FOLDER);
  const roles = { root: password, ...(isUser ? { [user]: settings.get('PASSWORD')! } : {}) };
  if (kept) yield* saveCluster(DATA_FOLDER, { ...kept, roles });
  yield* sys.write(1, '\n');
  yield* note(`${product} init process done. Ready for start up.`);
  yield* sys.write(1, '\n');
  return 0;
}

function* runScripts(start: ProcessStart, client: readonly string[]): Sys<number> {
  const name = '/usr/local/bin/docker-entrypoint.sh';
  for (const file of (yield* sys.readdir(SCRIPTS)).map((entry) => entry.name).sort()) {
    const path = `${SCRIPTS}/${file}`;
    if (!/\.(sh|sql)$/.test(file)) {
      yield* note(`${name}: ignoring ${path}`, 'Warn');
      continue;
    }
    yield* note(`${name}: running ${path}`);
    const isScript = file.endsWith('.sh');
    const input = isScript ? 0 : yield* sys.open(path, { read: true });
    const code = yield* run(start, isScript ? ['sh', path] : client, true, input);
    if (!isScript) yield* sys.close(input);
    if (code !== 0) return code;
  }
  return 0;
}

function* spawn(
  start: ProcessStart,
  argv: readonly string[],
  isLoud = true,
  input = 0,
): Sys<number> {
  const path = yield* which(argv[0]!, start.env['PATH'] ?? '');
  const silent = isLoud ? undefined : yield* sys.open('/dev/null', { write: true });
  const fds = [0, 1, 2].map((fd) => [fd, fd === 0 ? input : (silent ?? fd)] as const);
  try {
    return yield* sys.spawn({ path: path ?? argv[0]!, argv, env: start.env, fds });
  } finally {
    if (silent !== undefined) yield* sys.close(silent);
  }
}

function* run(start: ProcessStart, argv: readonly string[], isLoud = true, input = 0): Sys<number> {
  const status = yield* sys.attempt(function* () {
    return yield* sys.waitpid(yield* spawn(start, argv, isLoud, input));
  });
  return status instanceof SysError ? 127 : (status.exitCode ?? 1);
}
