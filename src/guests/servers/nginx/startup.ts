/** The worker's user, and the files that nginx must be able to write before it starts (`ngx_init_cycle`). */
import { sys, type Identity, type Sys } from '../../../linux/kernel/index.ts';
import { findUser } from '../gosu.ts';
import { errorOf, isRoot, numberedError } from '../privileges.ts';
import { APPEND, ERROR_LOG, report } from './logs.ts';
import { all } from './settings.ts';
import { ConfigFault, faultAt, type Directive } from './syntax.ts';

export interface Startup {
  /** Undefined if the worker keeps the master's user. */
  readonly user: Identity | undefined;
  readonly directories: readonly string[];
  readonly logs: readonly string[];
  readonly errorLog: string;
  /** The configuration files that have directives. */
  readonly files: readonly string[];
}

const TEMP_KINDS = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];

const flatten = (block: readonly Directive[]): Directive[] =>
  block
    .filter(({ name }) => name !== 'types')
    .flatMap((directive) =>
      directive.block ? [directive, ...flatten(directive.block)] : directive,
    );

export function* readStartup(main: readonly Directive[]): Sys<Startup> {
  const directives = flatten(main);
  const paths = (name: string) => all(directives, name).map(({ args }) => args[0] ?? '');
  // The official image and the distributions' packages are compiled with different defaults.
  const isOfficial = yield* sys.exists('/var/cache/nginx');
  const isPackaged = !isOfficial && (yield* sys.exists('/var/lib/nginx'));
  const directories = TEMP_KINDS.flatMap((kind) => {
    const given = paths(`${kind}_temp_path`);
    if (given.length > 0) return given;
    if (isOfficial) return `/var/cache/nginx/${kind.replace('_body', '')}_temp`;
    return isPackaged ? `/var/lib/nginx/${kind.replace('client_', '')}` : [];
  });
  const isFile = (path: string) => /^\/[^$]*$/.test(path);
  const errorLog = all(main, 'error_log')[0]?.args[0]?.replace(/^stderr$/, '/dev/stderr') ?? '';
  return {
    user: yield* workerUser(all(main, 'user')[0], isOfficial ? 'nginx' : 'nobody'),
    directories: [...directories, ...paths('proxy_cache_path'), ...paths('fastcgi_cache_path')],
    logs: [...paths('error_log'), ...paths('access_log')].filter(isFile),
    errorLog: isFile(errorLog) ? errorLog : ERROR_LOG,
    files: [...new Set(directives.map(({ file }) => file))],
  };
}

function* workerUser(directive: Directive | undefined, preset: string): Sys<Identity | undefined> {
  if (!(yield* isRoot())) {
    const text =
      'the "user" directive makes sense only if the master process runs with super-user privileges, ignored';
    if (directive) yield* report('warn', faultAt(text, directive).message);
    return undefined;
  }
  const user = yield* findUser(directive?.args.join(':') ?? preset);
  if (typeof user !== 'string') return user.identity;
  if (!directive) return undefined;
  const [name, group] = directive.args;
  const call = user.endsWith('group file') ? `getgrnam("${group}")` : `getpwnam("${name}")`;
  throw faultAt(`${call} failed`, directive);
}

/** Throws nginx's message for `call` if `work` fails. */
export function* must(call: string, work: Sys<unknown>): Sys<void> {
  const error = yield* errorOf(work);
  if (!error) return;
  const reason = { kind: 'file-failed', path: '', errno: error.errno, ...error.failed } as const;
  throw new ConfigFault(`${call} failed (${numberedError(error)})`, reason);
}

export function* touch(path: string): Sys<void> {
  yield* sys.close(yield* sys.open(path, APPEND, 0o644));
}

export function* createPaths({ user, directories, logs }: Startup): Sys<void> {
  for (const path of directories) {
    yield* must(`mkdir() "${path}"`, makeDirectory(path));
    if (user) yield* must(`chown("${path}", ${user.uid})`, setOwner(path, user.uid));
  }
  for (const path of logs) yield* must(`open() "${path}"`, touch(path));
}

function* makeDirectory(path: string): Sys<void> {
  yield* sys.attempt(sys.mkdir(path, 0o700), 'EEXIST');
}

function* setOwner(path: string, uid: number): Sys<void> {
  if ((yield* sys.stat(path)).uid !== uid) yield* sys.chown(path, uid, -1);
}

/** Switches a worker to its user. Returns the error message if a capability is missing. */
export function* dropRoot(user: Identity): Sys<string | undefined> {
  // Real nginx controls workers through a socket. The saved ID lets the master signal them without CAP_KILL.
  const error = yield* errorOf(sys.setuid({ ...user, savedUid: 0 }));
  if (!error) return undefined;
  const lacksSetgid = yield* errorOf(sys.setuid({ ...user, uid: 0 }));
  const call = lacksSetgid ? `setgid(${user.gid})` : `setuid(${user.uid})`;
  return `${call} failed (${numberedError(error)})`;
}
