/**
 * `healthcheck.sh` of the mariadb image.
 *
 * Known differences: the `healthcheck` user isn't stored in the database, and every version ends with the
 * `connect` test, as the current ones do.
 */
import { english } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { run } from '../last-exec.ts';
import { isRoot, switchUser } from '../privileges.ts';
import { flavourOf } from './flavour.ts';
import { readServerOptions } from './server-options.ts';

const SCRIPT = 'healthcheck.sh';

interface Check {
  readonly start: ProcessStart;
  /** The server's options. */
  readonly server: ReadonlyMap<string, string>;
  /** Whose credentials the client sends: those in the data folder, the Unix user's, or those of a missing file. */
  login: 'healthcheck' | 'unix' | 'missing';
  user: string;
}

function* succeeds({ start }: Check, ...argv: string[]): Sys<boolean> {
  return (yield* run(start, argv, false)) === 0;
}

/** The temporary server that runs the init scripts has no TCP port. */
function* connects(check: Check): Sys<boolean> {
  const port = check.server.get('port') ?? '3306';
  return (
    check.login !== 'missing' &&
    (yield* succeeds(check, 'mariadb-admin', 'ping', '--protocol=tcp', '-P', port))
  );
}

function* canQuery(check: Check): Sys<boolean> {
  const { login, user, server, start } = check;
  const socket = ['-S', server.get('socket')!];
  const hasAccount =
    login === 'healthcheck' || (user === 'mysql' && !!start.env['MARIADB_MYSQL_LOCALHOST_USER']);
  if (login === 'missing') return false;
  if (hasAccount) return yield* succeeds(check, 'mariadb-admin', ...socket, 'ping');
  return (yield* run(start, ['mariadb', ...socket, '-u', user, '-e', 'SET @healthy = 1'])) === 0;
}

/** Undefined for an unknown test. */
function* passes(check: Check, test: string): Sys<boolean | undefined> {
  if (test === 'connect') return yield* connects(check);
  if (/^innodb_(initialized|buffer_pool_loaded)$/.test(test)) return yield* canQuery(check);
  // It fails only during an upgrade, which the simulated server never runs.
  if (test === 'mariadbupgrade') return true;
  if (!/^(galera_online|galera_ready|replication)$/.test(test)) return undefined;
  yield* sys.notice(
    SCRIPT,
    english`Replication and Galera aren't simulated, so --${test} tests a standalone server.`,
  );
  const grants = check.start.env['MARIADB_HEALTHCHECK_GRANTS'] ?? '';
  return (
    test === 'replication' &&
    /MONITOR|REPLICATION|SUPER|ALL/i.test(grants) &&
    (yield* canQuery(check))
  );
}

function* fail(message: string): Sys<number> {
  yield* sys.write(2, `${message}\n`);
  return 1;
}

function* readDefaults(check: Check, option: string, path: string): Sys<void> {
  if (option.endsWith('file') && !(yield* sys.exists(path))) check.login = 'missing';
  else yield* reportIgnored(SCRIPT, [option]);
}

export function* mariadbHealthcheck(start: ProcessStart): Sys<number> {
  const args = start.argv.slice(1);
  if (args.length === 0) return yield* fail('At least one argument required');
  const command = yield* sys.attempt(sys.readText('/proc/1/cmdline'));
  const argv = command instanceof SysError ? [] : command.split('\0').filter(Boolean);
  const { options: server } = yield* readServerOptions(flavourOf(start.env), argv);
  const user = (yield* isRoot()) ? 'root' : 'mysql';
  const check: Check = { start, server, login: 'healthcheck', user };
  let needsConnect = true;
  while (args.length > 0) {
    const arg = args.shift()!;
    const [option = '', joined] = arg.split(/=(.*)/s);
    const value = () => joined ?? (args[0]?.startsWith('--') ? '' : (args.shift() ?? ''));
    if (!arg.startsWith('--')) return yield* fail(`Unknown healthcheck option ${arg}`);
    if (option === '--su' || arg === '--su-mysql') {
      // The script starts again as that user, without its earlier options.
      Object.assign(check, { user: option === '--su' ? value() : 'mysql', login: 'healthcheck' });
      if (!(yield* switchUser(check.user))) return 1;
    } else if (/^--(replication_.|datadir$)/.test(option)) value();
    else if (/^--defaults-(file|extra-file|group-suffix)$/.test(option))
      yield* readDefaults(check, option, value());
    else if (arg === '--no-defaults') check.login = 'unix';
    else if (arg === '--no-connect') needsConnect = false;
    else {
      const test = arg.slice(2);
      const result = yield* passes(check, test);
      if (result === undefined) return yield* fail(`healthcheck unknown option or test '${test}'`);
      if (!result) return yield* fail(`healthcheck ${test} failed`);
      needsConnect &&= test !== 'connect';
    }
  }
  return !needsConnect || (yield* connects(check)) ? 0 : 1;
}
