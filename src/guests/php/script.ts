/** Runs one script from its first line to its end, for a terminal or for a request. */
import { exhausted } from './memory.ts';
import { OverLimit, bytesOfText, english } from '../../lib/base/index.ts';
import {
  onDeepStack,
  sys,
  SysError,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { ANY_ARGUMENTS } from './calls.ts';

import { CONSTANTS } from './constants.ts';
import { Exit, NotSimulated, PhpError, Thrown } from './errors.ts';
import { ARRAYS } from './functions/arrays.ts';
import { DATABASES } from './functions/databases.ts';
import { NUMBERS } from './functions/numbers.ts';
import { PATTERNS } from './functions/patterns.ts';
import { SHOWN } from './functions/shown.ts';
import { FILES as FILE_FUNCTIONS } from './functions/files.ts';
import { queryOf, REQUESTS } from './functions/requests.ts';
import { resource, STREAMS } from './functions/streams.ts';
import { SYSTEM } from './functions/system.ts';
import { TEXTS } from './functions/text.ts';
import { USERS } from './functions/users.ts';
import { isUtc, reportUtcOnly } from '../interpreter/utc-only.ts';
import { Interpreter } from './interpreter.ts';
import { NOT_SIMULATED, newerFunctions } from './missing-names.ts';
import type { Scope } from './scope.ts';
import { fromBytes, toBytes } from './texts.ts';
import LIBRARY from './texts.json' with { type: 'json' };
import type { Statement } from './tree.ts';
import { arrayOf, PhpArray, record, Ref, textOf, wholeOf, type Value } from './values.ts';

const NATIVES = new Map([
  ...TEXTS,
  ...ARRAYS,
  ...NUMBERS,
  ...SHOWN,
  ...PATTERNS,
  ...FILE_FUNCTIONS,
  ...STREAMS,
  ...REQUESTS,
  ...SYSTEM,
  ...USERS,
  ...DATABASES,
]);
const FILES: Readonly<Record<string, string>> = LIBRARY;
/** Where the library's classes stand. */
export const HOMES = new Map(
  Object.entries(FILES).flatMap(([file, text]) =>
    [...text.matchAll(/^(?:final |abstract )?(?:class|interface|trait) (\w+)/gm)].map(
      ([, name]) => [name!.toLowerCase(), file] as const,
    ),
  ),
);
/** Trees are the same for all scripts. */
const TREES = new Map<string, readonly Statement[]>();

const COMMON =
  'core ctype curl date dom fileinfo filter ftp hash iconv json libxml mbstring mysqlnd openssl pcre pdo pdo_sqlite phar posix readline reflection session simplexml sodium spl sqlite3 standard tokenizer xml xmlreader xmlwriter zlib'.split(
    ' ',
  );

export interface Page {
  readonly status: number;
  readonly headers: readonly string[];
  readonly body: string;
  readonly log: string;
}
export interface Run {
  readonly file: string;
  /** Instead of a file's. */
  readonly code?: string | undefined;
  readonly argv?: readonly string[];
  /** Of a request. */
  readonly server?: Readonly<Record<string, string>> | undefined;
  readonly input?: string;
  readonly sapi: 'cli' | 'cli-server' | 'fpm-fcgi' | 'apache2handler';
  readonly env: ProcessStart['env'];
  /** From `php -d`. */
  readonly settings?: ReadonlyMap<string, string>;
}

/** What `docker-php-ext-install` and its like have put there. */
function* extensionsOf(env: ProcessStart['env']): Sys<string[]> {
  const folder = `${env['PHP_INI_DIR'] ?? '/usr/local/etc/php'}/conf.d`;
  const found = yield* sys.attempt(sys.readdir(folder));
  const names =
    found instanceof SysError
      ? []
      : found.map(({ name }) => /^(?:docker-php-ext-|\d+-)?([\w]+)\.ini$/.exec(name)?.[1] ?? '');
  return [...COMMON, ...names.filter((name) => name !== '').map((name) => name.toLowerCase())];
}
/** Limits that have no effect here, with their values in the php.ini files that PHP ships. */
const UNENFORCED_LIMITS = [
  ['max_execution_time', /^(0|30)$/],
  ['upload_max_filesize', /^2M$/],
  ['post_max_size', /^8M$/],
] as const;

function* settingsOf(env: ProcessStart['env']): Sys<Map<string, string>> {
  const settings = new Map([
    ['memory_limit', '128M'],
    ['display_errors', '1'],
    ['max_execution_time', '0'],
    ['upload_max_filesize', '2M'],
    ['post_max_size', '8M'],
  ]);
  const folder = env['PHP_INI_DIR'] ?? '/usr/local/etc/php';
  const more = yield* sys.attempt(sys.readdir(`${folder}/conf.d`));
  const files = [
    `${folder}/php.ini`,
    ...(more instanceof SysError ? [] : more.map(({ name }) => `${folder}/conf.d/${name}`).sort()),
  ];
  for (const file of files) {
    const text = yield* sys.attempt(sys.readText(file));
    if (text instanceof SysError) continue;
    for (const [, name, value] of text.matchAll(/^\s*([\w.]+)\s*=\s*"?([^";\n]*?)"?\s*(?:;.*)?$/gm))
      settings.set(
        name!,
        /^(?:on|yes|true)$/i.test(value!) ? '1' : /^(?:off|no|false)$/i.test(value!) ? '' : value!,
      );
  }
  return settings;
}

export function* runScript(start: Run): Sys<{ readonly code: number; readonly page: Page }> {
  return yield* onDeepStack(runIt(start));
}

function* textAt(path: string): Sys<string | undefined> {
  const data = yield* sys.attempt(sys.readText(fromBytes(path)));
  return data instanceof SysError ? undefined : toBytes(data);
}
/** Where an included file lies: from the working folder, or beside the file that asks. */
function* placeOf(php: Interpreter, name: string): Sys<string | undefined> {
  const cwd = yield* sys.getcwd();
  const beside = php.file.replace(/\/[^/]*$/, '');
  for (const base of name.startsWith('/') ? [''] : [toBytes(cwd), beside]) {
    const parts: string[] = [];
    for (const part of `${base}/${name}`.split('/')) {
      if (part === '..') parts.pop();
      else if (part !== '.' && part !== '') parts.push(part);
    }
    const path = `/${parts.join('/')}`;
    const found = yield* sys.attempt(sys.stat(fromBytes(path)));
    if (!(found instanceof SysError)) return path;
  }
  return undefined;
}

/** Where a script's output, its log and its complaints go. */
function outputs(
  php: Interpreter,
  isPage: boolean,
): { readonly body: string; readonly log: string } {
  const made = { body: '', log: '' };
  php.flush = function* (text) {
    if (made.log !== '' && !isPage) {
      yield* sys.attempt(sys.write(2, bytesOfText(made.log)));
      made.log = '';
    }
    if (isPage) {
      made.body += text;
      // What is out cannot be changed any more.
      php.headersSent = true;
    } else if (text !== '') yield* sys.write(1, bytesOfText(text));
  };
  php.log = function* (text) {
    made.log += `${text}\n`;
    if (!isPage) {
      yield* sys.attempt(sys.write(2, bytesOfText(made.log)));
      made.log = '';
    }
  };
  php.tell = (kind, text, place, line) => {
    made.log += `PHP ${kind}:  ${text} in ${place} on line ${line}\n`;
    if (/^(?:0|off|stderr|)$/i.test(php.settings.get('display_errors') ?? '1')) return;
    if (isPage)
      php.echo(
        `<br />\n<b>${kind}</b>:  ${text} in <b>${place}</b> on line <b>${line}</b><br />\n`,
      );
    else php.echo(`\n${kind}: ${text} in ${place} on line ${line}\n`);
  };
  return made;
}

/** The constants, and the classes of the library. */
function* prepare(php: Interpreter, scope: Scope): Sys<void> {
  const loaded = new Set<string>(['library/core.php']);
  php.isBuiltIn = (name) => HOMES.has(name);
  php.late = function* (name) {
    const home = HOMES.get(name);
    if (home === undefined || loaded.has(home)) return false;
    loaded.add(home);
    yield* load(php, home, scope);
    return php.classes.has(name);
  };
  for (const [name, value] of Object.entries(CONSTANTS)) php.constants.set(name, value);
  const [major = 8, minor = 0, patch = 0] = php.version.split('.').map(Number);
  for (const [name, value] of Object.entries({
    PHP_VERSION: php.version,
    PHP_MAJOR_VERSION: major,
    PHP_MINOR_VERSION: minor,
    PHP_RELEASE_VERSION: patch,
    PHP_VERSION_ID: major * 10_000 + minor * 100 + patch,
    PHP_SAPI: php.sapi,
    PHP_BINARY: '/usr/local/bin/php',
  }))
    php.constants.set(name, value);
  yield* load(php, 'library/core.php', scope);
  if (php.sapi === 'cli')
    for (const [name, fd] of [
      ['STDIN', 0],
      ['STDOUT', 1],
      ['STDERR', 2],
    ] as const)
      php.constants.set(name, resource(php, fd));
}

function* runIt(run: Run): Sys<{ readonly code: number; readonly page: Page }> {
  const { file: given, code, argv = [], server, input = '', sapi, env, settings = [] } = run;
  const php = new Interpreter();
  const file =
    code !== undefined || given.startsWith('/')
      ? given
      : `${yield* sys.getcwd()}/${given.replace(/^\.\//, '')}`.replace(/^\/\//, '/');
  const { unixUs } = yield* sys.clock();
  const [a = 1, b = 2, c = 3, d = 4] = yield* sys.random(4);
  php.begin(a | (b << 8) | (c << 16) | (d << 24), unixUs);
  php.natives = NATIVES;
  php.newerFunctions = newerFunctions(env['PHP_VERSION']);
  php.environment = env;
  php.sapi = sapi;
  php.input = input;
  php.version = env['PHP_VERSION'] ?? '8.2.12';
  php.extensions = yield* extensionsOf(env);
  for (const [name, value] of [...(yield* settingsOf(env)), ...settings])
    php.settings.set(name, value);
  for (const [name, usual] of UNENFORCED_LIMITS)
    if (!usual.test(php.settings.get(name)!))
      yield* sys.notice('php', english`${name} has no effect`);
  if (!isUtc(php.settings.get('date.timezone') ?? '')) yield* reportUtcOnly('php');
  const isPage = sapi !== 'cli';
  const made = outputs(php, isPage);
  php.readFile = textAt;
  php.locate = (name) => placeOf(php, name);
  const scope: Scope = {
    vars: php.globals,
    self: undefined,
    class_: undefined,
    called: undefined,
    name: '',
    args: [],
    file,
    isGenerator: false,
  };
  yield* prepare(php, scope);
  fillGlobals(php, { file: given, code, argv, server, input, env }, unixUs);
  const status = yield* ending(php, function* () {
    const text = code ?? (yield* php.readFile(file));
    if (text === undefined) {
      php.echo(`Could not open input file: ${given}\n`);
      throw new Exit(1);
    }
    yield* php.script(text, file, scope);
  });
  let last = status;
  for (let next = php.atEnd.shift(); next; next = php.atEnd.shift()) {
    const { fn, args } = next;
    last =
      (yield* ending(php, function* () {
        yield* php.callValue(fn, ANY_ARGUMENTS(args));
      })) || last;
  }
  while (php.output.length > 1) php.echo(php.output.pop()!);
  yield* php.drain();
  yield* php.flush('');
  if (isPage) for (const fd of php.descriptors) yield* sys.attempt(sys.close(fd));
  const failed = last === 255 && isPage && php.status === 200 && made.body.trim() === '';
  return {
    code: last,
    page: {
      status: failed ? 500 : php.status,
      headers: php.headers,
      body: made.body,
      log: made.log,
    },
  };
}

/** Classes of a file of the library. */
function* load(php: Interpreter, file: string, scope: Scope): Sys<void> {
  let tree = TREES.get(file);
  if (!tree) TREES.set(file, (tree = Object.freeze(php.parse(FILES[file]!, file))));
  const before = php.file;
  php.file = file;
  yield* php.hoisted(tree, scope);
  php.file = before;
}

/** The database extensions that official images lack, by the error that their absence gives. */
function lackedExtension(text: string): string | undefined {
  const driver = /could not find driver.*PDO->__construct\('(\w+):/s.exec(text)?.[1];
  if (driver) return `pdo_${driver}`;
  const prefix = /(?:undefined function |Class ["'])(mysqli|pg_)/.exec(text)?.[1];
  return prefix === 'pg_' ? 'pgsql' : prefix;
}

function recordFatal(text: string): Sys<void> {
  const error = text.split('\n')[0]!.slice(0, 240);
  return sys.evidence({ kind: 'php-fatal', error, extension: lackedExtension(text) });
}

/** What isn't simulated, if that is why a script ends. */
function refusalIn(error: unknown): string | undefined {
  if (error instanceof NotSimulated) return error.message;
  const message = error instanceof Thrown && error.object.get('message');
  const isRefusal = typeof message === 'string' && message.startsWith(NOT_SIMULATED);
  return isRefusal ? message.slice(NOT_SIMULATED.length) : undefined;
}

/** The status that a script leaves. */
function* ending(php: Interpreter, work: () => Sys<void>): Sys<number> {
  try {
    yield* work();
    return 0;
  } catch (error) {
    if (error instanceof Exit) return error.code;
    const refused = refusalIn(error);
    if (refused !== undefined) {
      php.echo(php.sapi === 'cli' ? '' : `not simulated: ${refused}\n`);
      const message = `php: not simulated: ${refused}`;
      yield* sys.recordNotSimulated(message);
      yield* php.log(message);
      if (php.sapi !== 'cli') php.status = 501;
      return 125;
    }
    if (error instanceof PhpError) {
      php.tell(error.kind, error.message, error.file || php.file, error.line);
      yield* recordFatal(error.message);
      return 255;
    }
    if (error instanceof OverLimit && error.bytes > php.memoryLimit - php.pace.heap.bytes) {
      php.tell('Fatal error', exhausted(php.memoryLimit, error.bytes), php.file, php.line);
      return 255;
    }
    if (!(error instanceof Thrown)) throw error;
    const { object } = error;
    if (php.onException !== null) {
      const fn = php.onException;
      php.onException = null;
      return (
        (yield* ending(php, function* () {
          yield* php.callValue(fn, ANY_ARGUMENTS([object]));
        })) || 255
      );
    }
    const text = textOf(yield* php.callMethod(object, '__toString', []));
    yield* recordFatal(text);
    php.tell(
      'Fatal error',
      `Uncaught ${text}\n  thrown`,
      textOf(object.get('file') ?? ''),
      wholeOf(object.get('line') ?? 0),
    );
    return 255;
  }
}

const named = (fields: Readonly<Record<string, string>>) =>
  record(
    Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [toBytes(name), toBytes(value)]),
    ),
  );

function fillGlobals(
  php: Interpreter,
  { file, code, argv = [], server = {}, input = '', env }: Omit<Run, 'sapi'>,
  unixUs: number,
): void {
  const put = (name: string, value: Value) => php.globals.set(name, new Ref(value));
  const words = arrayOf([code === undefined ? file : '-', ...argv].map(toBytes));
  const seconds = Math.floor(unixUs / 1e6);
  const facts = named({ ...(php.sapi === 'cli' ? env : {}), ...server });
  for (const [name, value] of Object.entries({
    SCRIPT_FILENAME: file,
    PHP_SELF: server['SCRIPT_NAME'] ?? file,
    REQUEST_TIME: seconds,
  }))
    facts.set(name, value);
  if (php.sapi === 'cli') {
    put('argv', words);
    put('argc', words.size);
    facts.set('argv', words);
    facts.set('argc', words.size);
  }
  const cookies = queryOf((server['HTTP_COOKIE'] ?? '').replace(/;\s*/g, '&'));
  const get = queryOf(server['QUERY_STRING'] ?? '');
  const post = (server['CONTENT_TYPE'] ?? '').startsWith('application/x-www-form-urlencoded')
    ? queryOf(input)
    : new PhpArray();
  const all = new PhpArray();
  for (const each of [get, post])
    for (const key of each.entries.keys()) all.set(key, each.get(key)!);
  put('_SERVER', facts);
  put('_GET', get);
  put('_POST', post);
  put('_COOKIE', cookies);
  put('_FILES', new PhpArray());
  put('_REQUEST', all);
  put('_ENV', named(env));
}
