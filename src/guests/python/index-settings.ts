/** The package indexes that pip's options, variables and configuration files name. */
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { registryUrl, withVariables } from '../interpreter/registries.ts';
import type { IndexOption } from './requirements.ts';

type Env = Readonly<Record<string, string>>;
const userFile = (env: Env) => `${env['HOME'] ?? '/root'}/.config/pip/pip.conf`;

export interface Indexes {
  /** Replaces PyPI; undefined leaves the simulated one in place. */
  readonly main: string | undefined;
  readonly extras: readonly string[];
}

/** Settings from files and variables; later ones win. */
export function* defaultsOf(env: Env): Sys<ReadonlyMap<string, string>> {
  const settings = new Map<string, string>();
  const files = [
    '/etc/pip.conf',
    `${env['HOME'] ?? '/root'}/.pip/pip.conf`,
    userFile(env),
    `${env['VIRTUAL_ENV'] ?? '/usr/local'}/pip.conf`,
    env['PIP_CONFIG_FILE'],
  ];
  for (const file of files.filter((each) => each !== undefined)) {
    const text = yield* sys.attemptExcept(sys.readText(file), 'EINTR');
    if (text instanceof SysError) continue;
    // A value may go on in indented lines.
    const lines =
      /^[ \t]*((?:extra[-_])?index[-_]url|break-system-packages|no-cache-dir)[ \t]*[=:](.*(?:\r?\n[ \t]+https?:.*)*)/gim;
    for (const [, key = '', value = ''] of text.matchAll(lines))
      settings.set(key.toLowerCase().replaceAll('_', '-'), value.trim());
  }
  if (env['PIP_INDEX_URL']) settings.set('index-url', env['PIP_INDEX_URL']);
  if (env['PIP_EXTRA_INDEX_URL']) settings.set('extra-index-url', env['PIP_EXTRA_INDEX_URL']);
  return settings;
}

export function* indexesOf(options: readonly IndexOption[], env: Env): Sys<Indexes> {
  if (options.some(([name]) => name === 'no-index')) return { main: undefined, extras: [] };
  const all = [...(yield* defaultsOf(env)), ...options];
  const valuesOf = (wanted: string) =>
    all.flatMap(([name, value]) =>
      name === wanted ? (withVariables(value, env).match(/\S+/g) ?? []) : [],
    );
  const mains = valuesOf('index-url').slice(-1);
  const extras = valuesOf('extra-index-url');
  for (const value of [...mains, ...extras])
    if (registryUrl(value) === undefined)
      yield* sys.sayNotSimulated(
        `WARNING: not simulated: an index that is not an HTTP URL: ${value}\n`,
      );
  const urls = (values: string[]) => [
    ...new Set(values.flatMap((value) => registryUrl(value) ?? [])),
  ];
  return { main: urls(mains)[0], extras: urls(extras) };
}

/** `pip config set global.index-url ADDRESS`, and `unset`. */
export function* configure(args: readonly string[], env: Env): Sys<void> {
  const [verb, name = '', value = ''] = args.filter((arg) => !arg.startsWith('-'));
  if (!/^(?:un)?set$/.test(verb ?? '') || !name.includes('.')) return;
  const file = userFile(env);
  const [section = '', key = ''] = name.split('.');
  const before = (yield* sys.exists(file)) ? yield* sys.readText(file) : '';
  const kept = before.split('\n').filter((line) => !line.startsWith(`${key} =`));
  const at = kept.indexOf(`[${section}]`);
  const line = verb === 'set' ? [`${key} = ${value}`] : [];
  if (at >= 0) kept.splice(at + 1, 0, ...line);
  else kept.unshift(`[${section}]`, ...line);
  yield* sys.makeDirectories(file.replace(/\/[^/]*$/, ''), 0o755);
  yield* sys.writeFile(file, kept.join('\n'), 0o644);
  yield* sys.write(1, `Writing to ${file}\n`);
}
