/**
 * `pg_dump`, `pg_dumpall` and `pg_restore`. The server puts the dump together, as it does for psql's lists.
 *
 * Knowingly different: the formats that only pg_restore reads (`-Fc`, `-Ft`) hold the text of a dump, too, and
 * pg_restore takes all of it.
 */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { ask, connectTo, type Target } from './connection.ts';
import type { DumpOptions } from './dump-text.ts';
import { splitOptions, targetOf, type Given, type OptionWords } from './psql-options.ts';
import { fileError } from './psql-session.ts';
import { psql } from './psql.ts';

const CONNECTION = { username: 'U', host: 'h', port: 'p', dbname: 'd' };
const WORDS: OptionWords = {
  valued: wordTable({
    ...CONNECTION,
    file: 'f',
    format: 'F',
    jobs: 'j',
    compress: 'Z',
    table: 't',
    schema: 'n',
    'exclude-table': 'T',
    'exclude-table-data': 'exclude-table-data',
    encoding: 'E',
    role: 'role',
    'lock-wait-timeout': 'lock-wait-timeout',
    database: 'l',
  }),
  plain: wordTable({
    'data-only': 'a',
    'schema-only': 's',
    'no-owner': 'O',
    'no-privileges': 'x',
    'no-acl': 'x',
    clean: 'c',
    create: 'C',
    'if-exists': 'if-exists',
    inserts: 'inserts',
    verbose: 'v',
    'column-inserts': 'column-inserts',
    'attribute-inserts': 'column-inserts',
    blobs: 'b',
    'no-password': 'w',
    password: 'W',
    'globals-only': 'g',
    'roles-only': 'r',
    exit: 'e',
    'single-transaction': '1',
    'exit-on-error': 'e',
    list: 'l',
    'no-comments': 'no-comments',
  }),
};

/** Before the text, in the formats that only pg_restore reads. */
const MAGIC = 'PGDMP';

interface Called {
  readonly name: string;
  readonly given: Given;
  readonly has: (letter: string) => boolean;
  readonly all: (letter: string) => readonly string[];
  readonly target: Target;
  readonly version: string;
}

function* called(start: ProcessStart, words = WORDS): Sys<Called | number> {
  const name = start.argv[0]!.replace(/.*\//, '');
  const version = (start.env['PG_VERSION'] ?? '16.1').split('-')[0]!;
  if (start.argv.some((arg) => arg === '--version' || arg === '-V')) {
    yield* sys.write(1, `${name} (PostgreSQL) ${version}\n`);
    return 0;
  }
  const given = splitOptions(start.argv.slice(1), words);
  if (typeof given === 'string') {
    yield* sys.write(
      2,
      `${name}: ${given}\n${name}: hint: Try "${name} --help" for more information.\n`,
    );
    return 1;
  }
  const all = (letter: string) =>
    given.letters.flatMap(([own, value]) => (own === letter ? [value] : []));
  const has = (letter: string) => all(letter).length > 0;
  return { name, given, has, all, version, target: yield* targetOf(given, start.env) };
}

function* connected({ name }: Called, target: Target): Sys<number | undefined> {
  const fd = yield* connectTo(target);
  if (typeof fd === 'number') return fd;
  yield* sys.write(2, `${name}: error: ${fd.text}\n`);
  return undefined;
}

function* optionsOf({ has, all, version }: Called): Sys<DumpOptions> {
  const schemaOnly = has('s');
  const dataOnly = has('a');
  const random = yield* sys.random(KEY_LETTERS);
  return {
    parts: schemaOnly
      ? ['definition', 'rest']
      : dataOnly
        ? ['data']
        : ['definition', 'data', 'rest'],
    inserts: has('column-inserts') ? 'columns' : has('inserts') ? 'plain' : '',
    hasOwners: !has('O'),
    hasGrants: !has('x'),
    cleans: has('c'),
    ifExists: has('if-exists'),
    creates: has('C'),
    tables: all('t'),
    leftOut: all('T'),
    schemas: all('n'),
    withoutData: all('exclude-table-data'),
    key: isRestricted(version)
      ? [...random].map((byte) => LETTERS[byte % LETTERS.length]!).join('')
      : '',
  };
}
const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const KEY_LETTERS = 63;

/** Since August 2025 a dump keeps psql from obeying commands that are hidden in its data. */
function isRestricted(version: string): boolean {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const first = [22, 19, 14, 10, 6][major - 13];
  return major > 17 || (first !== undefined && minor >= first);
}

/** The dump of the target's database; undefined after a complaint. */
function* dumpOf(call: Called, fd: number, options: DumpOptions): Sys<string | undefined> {
  const wishes = JSON.stringify(options).replaceAll("'", "''");
  const question = `SHOW psql dump '${wishes}'`;
  const [answer] = (yield* ask(fd, question)) ?? [];
  if (answer && !answer.error) return answer.rows.map(([text]) => text).join('');
  const why = answer
    ? 'no matching tables were found'
    : 'server closed the connection unexpectedly';
  yield* sys.write(2, `${call.name}: error: ${why}\n`);
  return undefined;
}

function* put({ name, all }: Called, text: string): Sys<number> {
  const file = all('f').at(-1);
  if (file === undefined) {
    yield* sys.write(1, text);
    return 0;
  }
  const done = yield* sys.attempt(sys.writeFile(file, text));
  if (!(done instanceof SysError)) return 0;
  const why = fileError(done);
  yield* sys.write(2, `${name}: error: could not open output file "${file}": ${why}\n`);
  return 1;
}

export function* pgDump(start: ProcessStart): Sys<number> {
  const call = yield* called(start);
  if (typeof call === 'number') return call;
  const format = call.all('F').at(-1) ?? 'p';
  if (format.startsWith('d')) {
    yield* sys.sayNotSimulated('not simulated: the directory format of pg_dump; use -Fc\n');
    return 125;
  }
  const fd = yield* connected(call, call.target);
  if (fd === undefined) return 1;
  const text = yield* dumpOf(call, fd, yield* optionsOf(call));
  if (text === undefined) return 1;
  return yield* put(call, /^[ct]/.test(format) ? `${MAGIC}\n${text}` : text);
}

/** Users, then every database with a line that leads into it. */
export function* pgDumpAll(start: ProcessStart): Sys<number> {
  const call = yield* called(start);
  if (typeof call === 'number') return call;
  const target = { ...call.target, database: call.all('l').at(-1) ?? 'postgres' };
  const fd = yield* connected(call, target);
  if (fd === undefined) return 1;
  // Lines that make the users, and under them the names of the databases.
  const [roles, databases] = (yield* ask(fd, 'SHOW psql cluster')) ?? [];
  const lines = roles?.rows.map(([line]) => `${line}\n`).join('') ?? '';
  const title = (text: string) => `--\n-- ${text}\n--\n\n`;
  const settings = `SET default_transaction_read_only = off;\n\nSET client_encoding = 'UTF8';\nSET standard_conforming_strings = on;\n\n`;
  const parts = [
    title('PostgreSQL database cluster dump'),
    settings,
    `--\n-- Roles\n--\n\n${lines}\n`,
  ];
  const options = yield* optionsOf(call);
  const isShort = call.has('g') || call.has('r');
  for (const [name = ''] of isShort ? [] : (databases?.rows ?? [])) {
    const own = yield* connected(call, { ...target, database: name! });
    if (own === undefined) return 1;
    const isFirst = /^(postgres|template1)$/.test(name!);
    const text = yield* dumpOf(call, own, { ...options, creates: !isFirst });
    if (text === undefined) return 1;
    yield* sys.close(own);
    parts.push(
      `--\n-- Database "${name}" dump\n--\n\n${isFirst ? `\\connect ${name}\n\n` : ''}${text}`,
    );
  }
  return yield* put(call, `${parts.join('')}${title('PostgreSQL database cluster dump complete')}`);
}

export function* pgRestore(start: ProcessStart): Sys<number> {
  const call = yield* called(start);
  if (typeof call === 'number') return call;
  const [file] = call.given.words;
  const bytes = yield* sys.attempt(sys.readInput(file ?? '-'));
  const complain = function* (why: string): Sys<number> {
    yield* sys.write(2, `pg_restore: error: ${why}\n`);
    return 1;
  };
  if (bytes instanceof SysError)
    return yield* complain(`could not open input file "${file}": ${fileError(bytes)}`);
  const text = decodeUtf8(bytes);
  if (!text.startsWith(MAGIC)) {
    const isText = text.startsWith('--\n-- PostgreSQL');
    return yield* complain(
      isText
        ? 'input file appears to be a text format dump. Please use psql.'
        : 'input file does not appear to be a valid archive',
    );
  }
  const dump = text.slice(MAGIC.length + 1);
  if (!call.has('d')) {
    if (!call.has('f'))
      return yield* complain('one of -d/--dbname and -f/--file must be specified');
    return call.all('f').at(-1) === '-' ? (yield* sys.write(1, dump), 0) : yield* put(call, dump);
  }
  const { host, port, user, database } = call.target;
  const stops = call.has('e') ? ['-v', 'ON_ERROR_STOP=1'] : [];
  const where = ['-h', host, '-p', String(port), '-U', user, '-d', database];
  const code = yield* psql(
    { ...start, argv: ['psql', '-q', '-X', '-o', '/dev/null', ...stops, ...where] },
    dump,
  );
  return code === 0 ? 0 : 1;
}
