/** The command line of psql, and of pg_isready, which takes some of it. */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import type { Target } from './connection.ts';
import { SOCKETS } from './data-directory.ts';
import { reportIgnored } from '../ignored-settings.ts';

export interface Format {
  readonly isAligned: boolean;
  readonly isCsv: boolean;
  readonly isBare: boolean;
  readonly isExpanded: boolean;
  readonly hasFooter: boolean;
  readonly separator: string;
  /** What null looks like. */
  readonly missing: string;
}
export interface Options {
  readonly target: Target;
  readonly actions: readonly (readonly [kind: 'command' | 'file', value: string])[];
  readonly format: Format;
  readonly isQuiet: boolean;
  readonly isSingle: boolean;
  readonly echoes: string;
  readonly variables: Readonly<Record<string, string>>;
  /** `-o`: where results go. */
  readonly output: string | undefined;
}

/** Letters of options by their long names: those that take a value, and the others. */
export interface OptionWords {
  readonly valued: Readonly<Record<string, string>>;
  readonly plain: Readonly<Record<string, string>>;
}

export interface Given {
  readonly letters: readonly (readonly [letter: string, value: string])[];
  readonly words: readonly string[];
}

/** The options one by one, as getopt_long reads them; a text is a complaint. */
export function splitOptions(
  args: readonly string[],
  { valued, plain: plains }: OptionWords,
): Given | string {
  const letters: (readonly [string, string])[] = [];
  const words: string[] = [];
  const rest = [...args];
  for (let arg = rest.shift(); arg !== undefined; arg = rest.shift()) {
    if (arg === '--') {
      words.push(...rest);
      break;
    }
    if (arg.startsWith('--')) {
      const [typed = '', inner] = arg.slice(2).split(/=(.*)/s);
      const names = [...Object.keys(valued), ...Object.keys(plains)];
      const close = names.includes(typed) ? [typed] : names.filter((own) => own.startsWith(typed));
      const [name] = close;
      if (name === undefined) return `unrecognized option '${arg}'`;
      if (close.length > 1)
        return `option '${arg}' is ambiguous; possibilities:${close.map((own) => ` '--${own}'`).join('')}`;
      const letter = valued[name];
      if (letter === undefined && inner !== undefined)
        return `option '--${name}' doesn't allow an argument`;
      const value = letter === undefined ? '' : (inner ?? rest.shift());
      if (value === undefined) return `option '--${name}' requires an argument`;
      letters.push([letter ?? plains[name]!, value]);
    } else if (!arg.startsWith('-') || arg === '-') words.push(arg);
    else
      for (let at = 1; at < arg.length; at++) {
        const letter = arg[at]!;
        if (!Object.values(valued).includes(letter)) {
          if (!Object.values(plains).includes(letter)) return `invalid option -- '${letter}'`;
          letters.push([letter, '']);
          continue;
        }
        const value = at + 1 < arg.length ? arg.slice(at + 1) : rest.shift();
        if (value === undefined) return `option requires an argument -- '${letter}'`;
        letters.push([letter, value]);
        break;
      }
  }
  return { letters, words };
}

/** A string is an option that isn't simulated. */
export function* optionsOf(given: Given, env: ProcessStart['env']): Sys<Options | string> {
  const { letters } = given;
  const has = (letter: string) => letters.some(([own]) => own === letter);
  const last = (letter: string) => letters.findLast(([own]) => own === letter)?.[1];
  const actions = letters.flatMap(([letter, value]) => {
    if (letter === 'l') return [['command', '\\l'] as const];
    return letter === 'c' || letter === 'f'
      ? [[letter === 'c' ? 'command' : 'file', value] as const]
      : [];
  });
  const variables = letters
    .filter(([letter]) => letter === 'v')
    .map(([, value]) => value.split(/=(.*)/s).slice(0, 2) as [string, string?])
    .map(([name, value = '']) => [name, value] as const);
  let format = PLAIN_FORMAT;
  for (const [letter, value] of letters.filter(([own]) => own in PRINT_SETTINGS)) {
    const [name = '', text] = (PRINT_SETTINGS[letter] + value).split(/=(.*)/s);
    const next = withSetting(format, name, text);
    if (!next) return `--pset ${value}`;
    format = next;
  }
  if (last('o')?.startsWith('|')) return '--output with a pipe';
  yield* reportIgnored(
    'psql',
    variables.map(([name]) => name).filter((name) => SPECIAL_VARIABLE.test(name)),
  );
  return {
    target: yield* targetOf(given, env),
    actions,
    variables: Object.fromEntries(variables),
    format,
    isQuiet: has('q'),
    isSingle: has('1'),
    output: last('o'),
    echoes: has('a') ? 'all' : has('e') ? 'queries' : has('b') ? 'errors' : 'none',
  };
}

/** Whom the clients of PostgreSQL mean: by their options, their words and the environment. */
export function* targetOf({ letters, words }: Given, env: ProcessStart['env']): Sys<Target> {
  const last = (letter: string) => letters.findLast(([own]) => own === letter)?.[1];
  const named = last('U') ?? words[1] ?? env['PGUSER'];
  const user = named ?? (yield* ownName());
  const database = last('d') ?? words[0] ?? env['PGDATABASE'];
  if (!named) yield* sys.evidence({ kind: 'login-default', part: 'user', name: user });
  if (!database) yield* sys.evidence({ kind: 'login-default', part: 'database', name: user });
  const host = last('h') ?? env['PGHOST'] ?? '';
  const inUrl = /\bconnect_timeout=(\d+)/.exec(database ?? '')?.[1];
  const seconds = Number(inUrl ?? env['PGCONNECT_TIMEOUT']);
  return {
    host: host || SOCKETS,
    port: Number(last('p') ?? env['PGPORT'] ?? 5432),
    user,
    password: env['PGPASSWORD'],
    timeoutUs: seconds > 0 ? Math.max(2, seconds) * 1e6 : undefined,
    database: user,
    ...addressOf(database ?? user),
  };
}

/** libpq goes by the account that it runs as, whatever USER says. Empty without an account. */
function* ownName(): Sys<string> {
  const { uid } = yield* sys.getuid();
  const accounts = yield* sys.attempt(sys.readText('/etc/passwd'));
  const entry = new RegExp(`^([^:\\n]+):[^:\\n]*:${uid}:`, 'm');
  return (typeof accounts === 'string' ? entry.exec(accounts)?.[1] : undefined) ?? '';
}

const PLAIN_FORMAT: Format = {
  isAligned: true,
  isCsv: false,
  isBare: false,
  isExpanded: false,
  hasFooter: true,
  separator: '|',
  missing: '',
};

/** The options that are short for a `--pset`. */
const PRINT_SETTINGS: Readonly<Record<string, string>> = wordTable({
  A: 'format=unaligned',
  csv: 'format=csv',
  t: 'tuples_only=on',
  x: 'expanded=on',
  z: 'fieldsep=\0',
  F: 'fieldsep=',
  P: '',
});

/** Applies a `--pset`; undefined if it isn't simulated. */
export function withSetting(format: Format, name: string, value?: string): Format | undefined {
  const toggled = (was: boolean) => (value === undefined ? !was : /^(on|t|y|1)/i.test(value));
  if (name === 'pager') return format;
  if (name === 'null') return { ...format, missing: value ?? format.missing };
  if (name === 'fieldsep') return { ...format, separator: value ?? format.separator };
  if (name === 'footer') return { ...format, hasFooter: toggled(format.hasFooter) };
  if (name === 'tuples_only') return { ...format, isBare: toggled(format.isBare) };
  if (name === 'expanded' && value !== 'auto')
    return { ...format, isExpanded: toggled(format.isExpanded) };
  if (name !== 'format' || !/^(aligned|unaligned|csv)$/.test(value ?? '')) return undefined;
  return { ...format, isAligned: value === 'aligned', isCsv: value === 'csv' };
}

/** psql's special variables, except for `ON_ERROR_STOP`, have no effect. */
const SPECIAL_VARIABLE =
  /^(AUTOCOMMIT|ECHO(_HIDDEN)?|FETCH_COUNT|IGNOREEOF|ON_ERROR_ROLLBACK|PROMPT\d|QUIET|SHOW_\w+|SINGLE(LINE|STEP)|VERBOSITY)$/;

/** `postgresql://user:password@host:port/database`, `host=db dbname=shop`, or only the name of a database. */
function addressOf(given: string): Partial<Target> {
  const found =
    /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(
      given,
    );
  if (!found && !given.includes('=')) return { database: given };
  const [user, password, host, port, database] =
    found?.slice(1) ??
    ['user', 'password', 'host', 'port', 'dbname'].map((key) =>
      new RegExp(`(?:^|\\s)${key}\\s*=\\s*('[^']*'|\\S*)`)
        .exec(given)?.[1]
        ?.replace(/^'(.*)'$/, '$1'),
    );
  return {
    ...(user !== undefined && { user }),
    ...(password !== undefined && { password }),
    ...(host !== undefined && host !== '' && { host }),
    ...(port !== undefined && { port: Number(port) }),
    ...((database ?? user) !== undefined && { database: (database ?? user)! }),
  };
}
