/** Values for the variables that a stack file uses but that nobody has set. */
import { isDict, pairs, readDotEnv, ValueError, type Dict } from '../../docker/cli/stack/loader.ts';
import { StackRefusal, STACK_LIMITS } from './refusal.ts';
import { isSecret } from './secrets.ts';

export const dict = (value: unknown): Dict => (isDict(value) ? value : {});

const DUMMY = 'dummy';
const REFERENCE = /\$(?:\$|([_a-zA-Z]\w*)|\{([_a-zA-Z]\w*)(:?[-?])?[^}$]*\})/g;

interface Use {
  readonly name: string;
  /** The keys that lead to the value, joined with periods. */
  readonly path: string;
  readonly before: string;
  readonly after: string;
  readonly hasDefault: boolean;
  readonly fallback?: string | undefined;
}

export function* variableUses(value: unknown, path = ''): Iterable<Use> {
  if (path.endsWith('.environment'))
    for (const [name, given] of Object.entries(pairs(value)))
      if (given === null) yield { name, path, before: '', after: '', hasDefault: false };
  if (Array.isArray(value)) for (const item of value) yield* variableUses(item, path);
  for (const [key, item] of Object.entries(dict(value)))
    if (!key.startsWith('x-')) yield* variableUses(item, `${path}.${key}`);
  if (typeof value !== 'string') return;
  for (const { 0: whole, 1: plain, 2: name = plain, 3: mark = '', index } of value.matchAll(
    REFERENCE,
  )) {
    const before = value.slice(0, index);
    const after = value.slice(index + whole.length);
    const hasDefault = mark.endsWith('-');
    const fallback = hasDefault ? whole.slice(whole.indexOf('-') + 1, -1) : undefined;
    if (name) yield { name, path, before, after, hasDefault, fallback };
  }
}

const BY_SETTING: readonly (readonly [RegExp, string])[] = [
  [/\.(replicas|parallelism|max_replicas_per_node|cpus)$/, '1'],
  [/\.(retries|max_attempts)$/, '3'],
  [/\.max_failure_ratio$/, '0'],
  [/\.(external|attachable|init)$/, 'true'],
  [/\.(internal|read_only|disable|tty|stdin_open|privileged)$/, 'false'],
  [/\.deploy\.mode$/, 'replicated'],
  [/\.ports\.mode$/, 'ingress'],
  [/\.endpoint_mode$/, 'vip'],
  [/\.order$/, 'stop-first'],
  [/\.failure_action$/, 'pause'],
  [/\.condition$/, 'any'],
  [/\.restart$/, 'always'],
  [/\.user$/, '1000'],
  [/^\.volumes\..*\.driver$/, 'local'],
];

const slug = (name: string) =>
  name
    .toLowerCase()
    .replaceAll('_', '-')
    .replace(/^-+|-+$/g, '') || 'value';

/** A value that is valid for the setting, or undefined if the setting takes any text. */
function guessBySetting({ name, path, before, after }: Use, port: string): string | undefined {
  if (path.endsWith('.image')) {
    if (before.endsWith(':')) return after.startsWith('/') ? '5000' : 'latest';
    return before === '' && after.startsWith('/') ? 'registry.example.com' : slug(name);
  }
  if (/\.ports(\.published|\.target)?$/.test(path))
    return /(IP|ADDR|ADDRESS|HOST)$/.test(name) ? '0.0.0.0' : port;
  if (/\.volumes(\.source|\.target)?$|\.working_dir$/.test(path) && /(^|:)$/.test(before))
    return name === 'PWD' ? '.' : `/srv/${slug(name)}`;
  if (path.endsWith('.memory')) return after === '' ? '512M' : /^g/i.test(after) ? '1' : '512';
  if (/\.(delay|window|monitor|interval|timeout|\w+_period)$/.test(path))
    return after === '' ? '10s' : '10';
  if (path.endsWith('.constraints') && before + after === '') return 'node.platform.os == linux';
  if (path.endsWith('.constraints') && before.includes('node.role')) return 'manager';
  return BY_SETTING.find(([pattern]) => pattern.test(path))?.[1];
}

function guessByName(name: string, port: string): string {
  if (/PORT$/i.test(name)) return port;
  if (/(DOMAIN|HOST|FQDN)(_?NAME)?$/i.test(name)) return `${slug(name)}.example.com`;
  return slug(name).replaceAll('-', '');
}

export function guessVariables(uses: readonly Use[]): Map<string, string> {
  const guesses = new Map<string, string>();
  for (const use of uses) {
    const port = String(8100 + guesses.size);
    const value = guesses.get(use.name) ?? guessBySetting(use, port);
    if (value !== undefined) guesses.set(use.name, value);
  }
  for (const { name } of uses)
    if (!guesses.has(name)) guesses.set(name, guessByName(name, String(8100 + guesses.size)));
  return guesses;
}

/**
 * Reads a `.env` file as Compose does, where `given` is its environment. Passwords become dummies, also where
 * another value refers to them.
 */
export function readDotenv(text: string, given: Readonly<Record<string, string>>) {
  const found = new MaskedValues();
  const get = (name: string) => (Object.hasOwn(given, name) ? given[name] : undefined);
  try {
    readDotEnv(text, found, { get, warn: () => {} });
  } catch (error) {
    if (!(error instanceof ValueError)) throw error;
    // The rest of the message would quote the line, which may hold a password.
    const [, line, problem = ''] =
      /^(?:line (\d+): )?(.*?)(?: in variable name.*|(?<=quoted value) .*|: .*)?$/s.exec(
        error.message,
      )!;
    throw new StackRefusal(problem, line === undefined ? undefined : Number(line), '.env');
  }
  return new Map(found);
}

/** An env file as a service's `environment`. A secret, or a value that needs the shell, is left to the shell. */
export function environmentOf(text: string): Record<string, string | null> {
  const masked = readDotenv(text, {});
  const withShell = new MaskedValues();
  readDotEnv(text, withShell, { get: (name) => (masked.has(name) ? undefined : DUMMY), warn() {} });
  return Object.fromEntries(
    [...withShell].map(([name, value]) => [
      name,
      value.includes(DUMMY) ? null : value.replaceAll('$', '$$$$'),
    ]),
  );
}

class MaskedValues extends Map<string, string> {
  private length = 0;

  override set(name: string, value: string): this {
    // Values that refer to each other can double with every line.
    const limit = STACK_LIMITS.bytes;
    if ((this.length += value.length) > 4 * limit)
      throw new StackRefusal({ kind: 'bytes', limit }, undefined, '.env');
    return super.set(name, isSecret(name, value) ? DUMMY : value);
  }
}

/**
 * Dummies for the secrets that variables put into commands and labels. There they lose their names, so a shared
 * run couldn't mask them. A variable that another setting uses keeps its value, which may have to be valid.
 */
export function dummiesFor(uses: readonly Use[], values: Readonly<Record<string, string>>) {
  const isText = ({ path }: Use) =>
    /\.(command|entrypoint|healthcheck\.test|labels)(\.|$)/.test(path);
  const isFree = (use: Use) => isText(use) || /\.environment(\.|$)/.test(use.path);
  const needed = new Set(uses.flatMap((use) => (isFree(use) ? [] : use.name)));
  const secrets = uses.filter((use) => {
    const value = (Object.hasOwn(values, use.name) && values[use.name]) || use.fallback;
    return isText(use) && !needed.has(use.name) && isSecret(use.name, value ?? '');
  });
  return Object.fromEntries(secrets.map(({ name }) => [name, DUMMY]));
}
