/**
 * `docker-entrypoint.sh` of the mysql and mariadb images: the first start makes the databases, runs what
 * lies in /docker-entrypoint-initdb.d by a server that only the container reaches, then starts the real one.
 */
import { rejection } from '../../../api/index.ts';
import { toRadix } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { fileEnv, fileEnvError } from '../file-env.ts';
import { isRoot, scriptStep, switchUser, takeOwnership } from '../privileges.ts';
import { timeText } from '../time-text.ts';
import { loadCluster } from '../sql/data-files.ts';
import { inBash, lastExec, run, spawn } from '../last-exec.ts';
import { reportIgnored, variablesMatching } from '../ignored-settings.ts';
import { SCRIPTS, runInitScripts } from '../init-scripts.ts';
import { abort, flavourOf, isClassic, logError } from './flavour.ts';
import { WRONG_VALUE } from './option-values.ts';
import { readServerOptions } from './server-options.ts';
import { systemFolder } from './startup.ts';

const IGNORED =
  /^(MYSQL|MARIADB)_(ROOT_HOST|ONETIME_|AUTO_UPGRADE|REPLICATION_|MASTER_|MYSQL_LOCALHOST_|HEALTHCHECK_|.*PASSWORD_HASH)/;
const RETRY_US = 50_000;

const ROOT_AS_USER = `MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user
    Remove MYSQL_USER="root" and use one of the following to control the root user password:
    - MYSQL_ROOT_PASSWORD
    - MYSQL_ALLOW_EMPTY_PASSWORD
    - MYSQL_RANDOM_ROOT_PASSWORD`;
const ONLY_USER =
  'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created';
const ONLY_PASSWORD =
  'MYSQL_PASSWORD specified, but missing MYSQL_USER; MYSQL_PASSWORD will be ignored';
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
    if (code !== undefined) return code;
  }
  return yield* lastExec(inBash(459), args, start.env);
}

function* note(text: string, level = 'Note'): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = `${timeText(unixUs).slice(0, 19)}+00:00`;
  yield* sys.write(level === 'Note' ? 1 : 2, `${time} [${level}] [Entrypoint]: ${text}\n`);
}

type Product = keyof typeof NO_PASSWORD;

/** Returns an exit code if the entrypoint ends without starting the server. */
function* prepare(
  start: ProcessStart,
  args: readonly string[],
  product: Product,
): Sys<number | undefined> {
  const { env } = start;
  const version = env['MARIADB_VERSION'] ?? env['MYSQL_VERSION'] ?? '';
  const hello = `Entrypoint script for ${product} Server ${version} started.`;
  yield* note(hello);
  const settings = new Map<string, string>();
  for (const name of ['ROOT_PASSWORD', 'DATABASE', 'USER', 'PASSWORD']) {
    const own = yield* fileEnv(env, `MYSQL_${name}`);
    const maria = product === 'MariaDB' ? yield* fileEnv(env, `MARIADB_${name}`) : own;
    const chosen = 'value' in maria && maria.value === '' ? own : maria;
    if ('wrong' in chosen) {
      const text = chosen.wrong.replace('both', 'Both');
      if (text.startsWith('Both')) yield* note(`${text} (but are exclusive)`, 'ERROR');
      else yield* sys.write(2, fileEnvError(text, 39));
      return 1;
    }
    settings.set(name, chosen.value);
  }
  const flavour = flavourOf(env);
  const { options, error, cause } = yield* readServerOptions(flavour, args);
  // From MySQL 8, `--help` accepts unknown options, so this check misses them, but not wrong values.
  if (error && (isClassic(flavour) || error[0] === WRONG_VALUE)) {
    const command = `command was: ${args.join(' ')} --verbose --help`;
    yield* note(`${args[0]} failed while attempting to check config\n\t${command}`, 'ERROR');
    if (cause) yield* logError(flavour, ...cause);
    return yield* abort(flavour, error[0], error[1]);
  }
  const ignored = variablesMatching(env, IGNORED).filter((name) => env[name] !== '%');
  yield* reportIgnored('mysql', ignored);
  const folder = options.get('datadir')!;
  const directories = [folder, options.get('socket')!.replace(/\/[^/]*$/, '')];
  for (const path of directories)
    if (!(yield* scriptStep('mkdir', path, sys.makeDirectories(path)))) return 1;
  if (yield* isRoot()) {
    if (!(yield* takeOwnership('mysql', directories))) return 1;
    yield* note("Switching to dedicated user 'mysql'");
    if (!(yield* switchUser('mysql'))) return 1;
    yield* note(hello);
  }
  if (yield* loadCluster(folder)) {
    yield* sys.evidence({ kind: 'data-found', path: folder });
    return undefined;
  }
  if (yield* sys.exists(systemFolder(folder))) return undefined;
  const isOpen = ['MYSQL_ALLOW_EMPTY_PASSWORD', 'MARIADB_ALLOW_EMPTY_ROOT_PASSWORD'];
  const isRandom = ['MYSQL_RANDOM_ROOT_PASSWORD', 'MARIADB_RANDOM_ROOT_PASSWORD'];
  const has = (names: readonly string[]) => names.some((name) => (env[name] ?? '') !== '');
  if (settings.get('ROOT_PASSWORD') === '' && !has(isOpen) && !has(isRandom)) {
    yield* sys.evidence(rejection('no-password', `${product.toUpperCase()}_ROOT_PASSWORD`));
    yield* note(NO_PASSWORD[product], 'ERROR');
    return 1;
  }
  if (settings.get('USER') === 'root' && product === 'MySQL') {
    yield* sys.evidence(rejection('root-as-user'));
    yield* note(ROOT_AS_USER, 'ERROR');
    return 1;
  }
  const [hasUser, hasPassword] = ['USER', 'PASSWORD'].map((name) => settings.get(name) !== '');
  if (hasUser !== hasPassword && product === 'MySQL')
    yield* note(hasUser ? ONLY_USER : ONLY_PASSWORD, 'Warn');
  if (!(yield* scriptStep('ls', `${SCRIPTS}/`, sys.readdir(SCRIPTS)))) return 2;
  return yield* initialize(start, args, product, settings, has(isRandom), options.get('socket')!);
}

function* initialize(
  start: ProcessStart,
  args: readonly string[],
  product: Product,
  settings: ReadonlyMap<string, string>,
  isRandom: boolean,
  socket: string,
): Sys<number | undefined> {
  yield* note('Initializing database files');
  const status = yield* run(start, [...args, '--initialize-insecure']);
  if (status !== 0) return status;
  yield* note('Database files initialized');
  yield* note('Starting temporary server');
  const server = yield* spawn(start, [...args, '--skip-networking']);
  const client = product === 'MySQL' ? 'mysql' : 'mariadb';
  const admin = product === 'MySQL' ? 'mysqladmin' : 'mariadb-admin';
  while ((yield* run(start, [admin, '-S', socket, 'ping'], false)) !== 0) {
    if (yield* sys.waitpidNow(server)) {
      yield* note('Unable to start server.', 'ERROR');
      return 1;
    }
    yield* sys.sleep(RETRY_US);
  }
  yield* note('Temporary server started.');
  let password = settings.get('ROOT_PASSWORD')!;
  if (isRandom) {
    password = [...(yield* sys.random(16))].map((byte) => toRadix(byte, 36)).join('');
    yield* note(`GENERATED ROOT PASSWORD: ${password}`);
  }
  const database = settings.get('DATABASE')!;
  const user = settings.get('USER')!;
  let sql = `SET PASSWORD FOR root = '${password}';`;
  if (database !== '') {
    yield* note(`Creating database ${database}`);
    sql += `CREATE DATABASE IF NOT EXISTS \`${database}\`;`;
  }
  if (user !== '' && user !== 'root' && settings.get('PASSWORD') !== '') {
    yield* note(`Creating user ${user}`);
    sql += `CREATE USER '${user}'@'%' IDENTIFIED BY '${settings.get('PASSWORD')}';`;
    if (database !== '') yield* note(`Giving user ${user} access to schema ${database}`);
    if (database !== '') sql += `GRANT ALL ON \`${database}\`.* TO '${user}'@'%';`;
  }
  const env: Record<string, string> = { ...start.env };
  for (const [name, value] of new Map(settings).set('ROOT_PASSWORD', password))
    env[`MYSQL_${name}`] = env[`MARIADB_${name}`] = value;
  const own = { ...start, env: { ...env, MYSQL_PWD: '' } };
  const failed = yield* run(own, [client, '-S', socket, '-uroot', '-e', sql]);
  if (failed !== 0) return failed;
  const code = yield* runInitScripts(own, {
    files: /\.sql(\.(gz|bz2|xz|zst))?$/,
    input: '<',
    line: 72,
    alias: 'mysql',
    client: `MYSQL_PWD=$MYSQL_ROOT_PASSWORD ${client} -S '${socket}' -uroot $MYSQL_DATABASE`,
    log: (text, isIgnored) =>
      `echo "$(date --rfc-3339=seconds) [${isIgnored ? 'Warn' : 'Note'}] [Entrypoint]: ${text}" >&${isIgnored ? 2 : 1}`,
  });
  if (code !== undefined) return code;
  yield* note('Stopping temporary server');
  yield* sys.kill(server, 'TERM');
  yield* sys.waitpid(server);
  yield* note('Temporary server stopped');
  yield* sys.write(1, '\n');
  yield* note(`${product} init process done. Ready for start up.`);
  yield* sys.write(1, '\n');
  return undefined;
}
