/**
 * Apache httpd as distributions package it: its own name, its files in other places, and the modules as files that
 * are linked to switch them on. Differs: only what is simulated has a file.
 */
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { httpd } from './httpd.ts';
import { writeRemark } from './logs.ts';
import { ENVVARS } from './package-files.ts';

interface Kind {
  readonly system: string;
  readonly root: string;
  readonly file: string;
  readonly pidFile: string;
  readonly env: Readonly<Record<string, string>>;
}
const DEBIAN: Kind = {
  system: 'Debian',
  root: '/etc/apache2',
  file: 'apache2.conf',
  pidFile: '/var/run/apache2/apache2.pid',
  env: ENVVARS,
};
const RED_HAT: Kind = {
  system: 'CentOS',
  root: '/etc/httpd',
  file: 'conf/httpd.conf',
  pidFile: '/run/httpd/httpd.pid',
  env: {},
};
const ALPINE: Kind = {
  system: 'Unix',
  root: '/etc/apache2',
  file: 'httpd.conf',
  pidFile: '/run/apache2/httpd.pid',
  env: {},
};

/** With the variables of Debian's `envvars`, which `apache2ctl` reads and the program itself does not. */
function* runAs(start: ProcessStart, args: readonly string[], isControl: boolean): Sys<number> {
  const isDebian = yield* sys.exists('/etc/debian_version');
  const kind = isDebian ? DEBIAN : (yield* sys.exists('/etc/alpine-release')) ? ALPINE : RED_HAT;
  const name = isDebian ? 'apache2' : 'httpd';
  const env = {
    ...start.env,
    ...(isControl ? kind.env : {}),
    HTTPD_SYSTEM: kind.system,
    HTTPD_PID_FILE: kind.pidFile,
  };
  // What it says comes first, as its own options do.
  const argv = [name, '-d', kind.root, '-f', kind.file, ...args];
  return yield* httpd({ ...start, argv, env });
}

/** What a `CMD` with `apache2` alone meets. */
const NEEDS = /^DefaultRuntimeDir \$\{APACHE_RUN_DIR\}/;

/** `apache2`, or Red Hat's and Alpine's `httpd`. */
export function* packagedHttpd(start: ProcessStart): Sys<number> {
  const config = yield* sys.attempt(sys.readText('/etc/apache2/apache2.conf'));
  const line = config instanceof SysError ? -1 : config.split('\n').findIndex((l) => NEEDS.test(l));
  if (line >= 0 && start.env['APACHE_RUN_DIR'] === undefined) {
    const text = 'AH00111: Config variable ${APACHE_RUN_DIR} is not defined';
    yield* writeRemark(2, { module: 'core', level: 'warn', text });
    const why = 'DefaultRuntimeDir must be a valid directory, absolute or relative to ServerRoot';
    const where = `Syntax error on line ${line + 1} of /etc/apache2/apache2.conf`;
    yield* sys.write(2, `apache2: ${where}: ${why}\n`);
    return 1;
  }
  return yield* runAs(start, start.argv.slice(1), false);
}

/** `apache2ctl` and `apachectl`. */
export function* packagedControl(start: ProcessStart): Sys<number> {
  const [, word = 'start', ...rest] = start.argv;
  const args =
    word === 'configtest' ? ['-t'] : /^[a-z]/.test(word) ? ['-k', word] : [word, ...rest];
  return yield* runAs(start, args, true);
}
