/** The command line of psql, and of pg_isready, which takes some of it. */
import { wordTable } from '../../../lib/base/index.ts';
import { sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import type { Target } from './connection.ts';
import { SOCKETS } from './data-directory.ts';

export interface Format {
  readonly isAligned: boolean;
  readonly isCsv: boolean;
  readonly isBare: boolean;
  readonly isExpanded: boolean;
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

const VALUED: OptionWords['valued'] = wordTable({
  username: 'U',
  host: 'h',
  port: 'p',
  dbname: 'd',
  command: 'c',
  file: 'f',
  set: 'v',
  variable: 'v',
  'field-separator': 'F',
  pset: 'P',
  output: 'o',
  timeout: 'timeout',
});
const PLAIN: OptionWords['plain'] = wordTable({
  'no-password': 'w',
  password: 'W',
  'tuples-only': 't',
  'no-align': 'A',
  quiet: 'q',
  'no-psqlrc': 'X',
  expanded: 'x',
  'echo-all': 'a',
  'echo-errors': 'b',
  'echo-queries': 'e',
  'single-transaction': '1',
  list: 'l',
  csv: 'csv',
  'no-readline': 'n',
});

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
      const [name = '', inner] = arg.slice(2).split(/=(.*)/s);
      const letter = Object.hasOwn(valued, name) ? valued[name] : undefined;
      const plain = Object.hasOwn(plains, name) ? plains[name] : undefined;
      const value = letter === undefined ? '' : (inner ?? rest.shift());
      if (letter === undefined && plain === undefined) return `unrecognized option '${arg}'`;
      if (value === undefined) return `option '--${name}' requires an argument`;
      letters.push([letter ?? plain!, value]);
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

export function* optionsOf({ argv, env }: ProcessStart): Sys<Options | string> {
  const given = splitOptions(argv.slice(1), { valued: VALUED, plain: PLAIN });
  if (typeof given === 'string') return `${argv[0]}: ${given}`;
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
  return {
    target: yield* targetOf(given, env),
    actions,
    variables: Object.fromEntries(variables),
    format: {
      isAligned: !has('A'),
      isCsv: has('csv'),
      isBare: has('t'),
      isExpanded: has('x'),
      separator: last('F') ?? '|',
      missing: nullOf(letters),
    },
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
  const inUrl = /[?&]connect_timeout=(\d+)/.exec(database ?? '')?.[1];
  const seconds = Number(last('timeout') ?? inUrl ?? env['PGCONNECT_TIMEOUT']);
  return {
    host: host || SOCKETS,
    port: Number(last('p') ?? env['PGPORT'] ?? 5432),
    user,
    password: env['PGPASSWORD'],
    timeoutUs: seconds > 0 ? Math.max(2, seconds) * 1e6 : undefined,
    ...addressOf(database ?? user),
  };
}

/** libpq goes by the account that it runs as, whatever USER says. */
function* ownName(): Sys<string> {
  const { uid } = yield* sys.getuid();
  const accounts = yield* sys.attempt(sys.readText('/etc/passwd'));
  const entry = new RegExp(`^([^:\\n]+):[^:\\n]*:${uid}:`, 'm');
  return (typeof accounts === 'string' ? entry.exec(accounts)?.[1] : undefined) ?? 'root';
}

const nullOf = (letters: Given['letters']) =>
  letters
    .findLast(([letter, value]) => letter === 'P' && value.startsWith('null='))?.[1]
    .slice(5) ?? '';

/** `postgresql://user:password@host:port/database`, or only the name of a database. */
function addressOf(given: string): Partial<Target> & { readonly database: string } {
  const found =
    /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(
      given,
    );
  if (!found) return { database: given };
  const [, user, password, host, port, database] = found;
  return {
    ...(user !== undefined && { user }),
    ...(password !== undefined && { password }),
    ...(host !== undefined && host !== '' && { host }),
    ...(port !== undefined && { port: Number(port) }),
    database: database ?? user ?? 'postgres',
  };
}
