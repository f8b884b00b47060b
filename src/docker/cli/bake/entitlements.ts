/**
 * Entitlements: privileges that a bake file must be granted (docker/buildx `bake/entitlements.go`). Symlinks
 * are not followed.
 */
import { wordTable } from '../../../lib/base/index.ts';
import { cleanPath, compareText, goQuote, parseBoolean } from '../../../lib/go-compat/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { CliError, notSimulated } from '../errors.ts';
import { err, readLine } from '../invocation.ts';
import { textOf, type Entry, type Fields } from './target.ts';

interface Rights {
  readonly named: Set<string>;
  readonly read: Set<string>;
  readonly write: Set<string>;
}
const noRights = (): Rights => ({ named: new Set(), read: new Set(), write: new Set() });

const NAMED: Readonly<Record<string, string>> = wordTable({
  'network.host': 'Running build containers that can access host network',
  'security.insecure': 'Running privileged containers that can make system changes',
});

export function parseAllowed(given: readonly string[]): Rights {
  const rights = noRights();
  for (const text of given) {
    const [, key = text, path = ''] = /^([^=]*)=(.*)$/.exec(text) ?? [];
    if (text in NAMED || text === 'ssh') rights.named.add(text);
    else if (key === 'device') throw notSimulated('the device entitlement');
    else if (!['fs', 'fs.read', 'fs.write'].includes(key))
      throw new CliError(`unknown entitlement key ${goQuote(key)}`);
    if (key === 'fs' || key === 'fs.read') rights.read.add(path);
    if (key === 'fs' || key === 'fs.write') rights.write.add(path);
  }
  return rights;
}

const isLocal = (path: string) => path !== '' && !/^(\w[\w-]*:|github\.com\/|git@)/.test(path);

function needed(targets: Iterable<Fields>): Rights {
  const rights = noRights();
  const entries = (fields: Fields, name: 'output' | 'secret' | 'ssh') =>
    (fields.get(name) ?? []) as readonly Entry[];
  for (const fields of targets) {
    const context = textOf(fields, 'context');
    const file = textOf(fields, 'dockerfile');
    const contexts = (fields.get('contexts') ?? new Map()) as Entry;
    const places = [context, file.startsWith('/') ? file : `${context}/${file}`];
    const secrets = entries(fields, 'secret').map((entry) => entry.get('src') ?? '');
    for (const path of [...places, ...contexts.values(), ...secrets])
      if (isLocal(path)) rights.read.add(path);
    for (const entry of entries(fields, 'output'))
      if (entry.get('dest') && entry.get('dest') !== '-') rights.write.add(entry.get('dest')!);
    for (const entry of entries(fields, 'ssh')) if (!entry.has('paths')) rights.named.add('ssh');
    for (const name of (fields.get('entitlements') ?? []) as readonly string[])
      rights.named.add(name);
  }
  return rights;
}

/**
 * Returns the paths that are outside both `cwd` and the allowed paths. Each is made absolute and, if it doesn't
 * exist, replaced by its nearest existing ancestor.
 */
function* missing(paths: Set<string>, allowed: Set<string>, cwd: string): Sys<string[]> {
  if (allowed.has('*')) return [];
  const whole = (path: string) => cleanPath(path.startsWith('/') ? path : `${cwd}/${path}`);
  const roots = [cwd, ...[...allowed].map(whole)];
  const isUnder = (path: string, root: string) =>
    path === root || path.startsWith(root === '/' ? '/' : `${root}/`);
  const found: string[] = [];
  for (const path of paths) {
    let own = whole(path);
    while (own !== '/' && (yield* sys.attempt(sys.stat(own))) instanceof SysError)
      own = cleanPath(`${own}/..`);
    if (!roots.some((root) => isUnder(own, root))) found.push(own);
  }
  const short = [...new Set(found)].toSorted((one, other) => one.length - other.length);
  return short
    .filter((path, at) => !short.slice(0, at).some((parent) => isUnder(path, parent)))
    .toSorted(compareText);
}

/**
 * Formats a path relative to the parent of `cwd`, as `../NAME`. `cwd` itself is `.`, and paths outside that
 * parent stay absolute.
 */
function relative(path: string, cwd: string): string {
  if (path === cwd) return '.';
  const parent = cleanPath(`${cwd}/..`);
  if (path === parent) return '..';
  return path.startsWith(parent === '/' ? '/' : `${parent}/`) && parent !== '/'
    ? `..${path.slice(parent.length)}`
    : path;
}

/** Asks the user to grant any missing entitlements, or fails if prompting is not possible. */
export function* checkRights(
  targets: Iterable<Fields>,
  allowed: Rights,
  command: readonly [before: string, after: string],
  env: Readonly<Record<string, string>>,
): Sys<void> {
  const cwd = yield* sys.getcwd();
  const wanted = needed(targets);
  const named = [...wanted.named].filter((name) => !allowed.named.has(name));
  const read = yield* missing(wanted.read, allowed.read, cwd);
  const write = yield* missing(wanted.write, allowed.write, cwd);
  const powers = named.filter((name) => name in NAMED);
  const asked = powers.map((name) => [NAMED[name]!, name] as const);
  const files: (readonly [string, string])[] = named.includes('ssh')
    ? [['Forwarding default SSH agent socket', 'ssh']]
    : [];
  const add = (paths: readonly string[], words: string, key: string) => {
    for (const path of paths.map((each) => relative(each, cwd)))
      files.push([`${words} access to path ${path}`, `${key}=${path}`]);
  };
  add(
    read.filter((path) => write.includes(path)),
    'Read and write',
    'fs',
  );
  add(
    read.filter((path) => !write.includes(path)),
    'Read',
    'fs.read',
  );
  add(
    write.filter((path) => !read.includes(path)),
    'Write',
    'fs.write',
  );
  const all = [...asked, ...files];
  if (all.length === 0) return;
  const flags = all.map(([, flag]) => `--allow=${flag}`).join(' ');
  const isTerminal = yield* sys.isatty(0);
  yield* err(
    'Your build is requesting privileges for following possibly insecure capabilities:\n\n',
  );
  for (const [words] of all) yield* err(` - ${words}\n`);
  yield* err(
    isTerminal
      ? `\nIn order to not see this message in the future pass ${goQuote(flags)} to grant requested privileges.\n`
      : `\nPass ${goQuote(flags)} to grant requested privileges.\n`,
  );
  const [before, after] = command;
  yield* err(`\nYour full command with requested privileges:\n\n${before} ${flags} ${after}\n\n`);
  const setting = env['BUILDX_BAKE_ENTITLEMENTS_FS'];
  const isOff = setting !== undefined && parseBoolean(setting) === false;
  if (isOff && asked.length === 0) return;
  if (setting === undefined && files.length > 0)
    yield* err(
      'To disable filesystem entitlements checks, you can set BUILDX_BAKE_ENTITLEMENTS_FS=0 .\n\n',
    );
  if (isTerminal) {
    yield* err('Do you want to grant requested privileges and continue? [y/N] ');
    if ((yield* readLine(0)).toLowerCase() === 'y') return;
  }
  throw new CliError('additional privileges requested');
}
