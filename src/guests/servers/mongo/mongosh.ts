/** The programs `mongosh` and `mongo`. */
import { decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import {
  SysError,
  onDeepStack,
  sys,
  type ProcessStart,
  type Program,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { Shell } from '../../javascript/index.ts';
import { dial } from '../dial.ts';
import { askMongo } from './client.ts';
import { SHELL_SOURCE } from './shell-source.ts';

const PORT = 27_017;

interface Options {
  host: string;
  port: number;
  database: string;
  user: string;
  password: string;
  isQuiet: boolean;
  isKept: boolean;
  readonly scripts: string[];
  readonly files: string[];
  /** The database of the user's account, if an option or the address names one. */
  source?: string;
  odd?: string;
}

const VALUED: Readonly<Record<string, keyof Options | ''>> = wordTable({
  '--port': 'port',
  '-u': 'user',
  '--username': 'user',
  '-p': 'password',
  '--password': 'password',
  '--authenticationDatabase': 'source',
  '--authenticationMechanism': '',
  '--tlsCAFile': '',
});
const QUIET = /^--(norc|tls|retryWrites|nodb|json.*|no.*)$/;

/** `[replica-set/]host[:port][,...]`. Only the first host is used. */
function readHost(options: Options, text: string): void {
  const [, host, port] = /^(?:[^/]*\/)?(\[[^\]]*\]|[^:,]*)(?::(\d+))?/.exec(text)!;
  if (host) options.host = host.replace(/^\[|\]$/g, '');
  if (port !== undefined) options.port = Number(port);
}

/** `[mongodb://user:password@]host[:port][/database]`. A single word without a dot is a database. */
function readAddress(options: Options, text: string): void {
  if (!/[.:/]/.test(text)) {
    options.database = text;
    options.source ??= text;
    return;
  }
  const [, user, password, hosts = '', database] =
    /^(?:mongodb(?:\+srv)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?)?([^/?]*)(?:\/([^?]*))?/.exec(text)!;
  readHost(options, hosts);
  if (user !== undefined) options.user = decodeURIComponent(user);
  if (password !== undefined) options.password = decodeURIComponent(password);
  if (database) options.database = database;
  const source = /[?&]authSource=([^&]+)/.exec(text)?.[1] ?? options.source ?? database;
  if (source) options.source = source;
}

function readOptions(args: readonly string[]): Options {
  const options: Options = {
    host: '127.0.0.1',
    port: PORT,
    database: 'test',
    user: '',
    password: '',
    isQuiet: false,
    isKept: false,
    scripts: [],
    files: [],
  };
  for (let i = 0; i < args.length; i++) {
    const [flag = '', joined] = args[i]!.startsWith('--') ? args[i]!.split(/=(.*)/s) : [args[i]!];
    const value = () => joined ?? args[++i] ?? '';
    if (flag === '--eval') options.scripts.push(value());
    else if (flag === '--file' || flag === '-f') options.files.push(value());
    else if (flag === '--quiet') options.isQuiet = true;
    else if (flag === '--shell') options.isKept = true;
    else if (flag === '--host' || flag === '-h') readHost(options, value());
    else if (Object.hasOwn(VALUED, flag)) {
      const name = VALUED[flag]!;
      const given = value();
      if (name !== '') Object.assign(options, { [name]: name === 'port' ? Number(given) : given });
    } else if (flag.startsWith('-')) {
      if (!QUIET.test(flag)) options.odd ??= flag;
    } else if (/\.m?js$/.test(flag)) options.files.push(flag);
    else readAddress(options, flag);
  }
  return options;
}

export const mongosh: Program = (start) => onDeepStack(run(start));

function* run(start: ProcessStart): Sys<number> {
  const version = start.env['MONGO_VERSION'] ?? '7.0.3';
  const own = Number.parseInt(version, 10) >= 7 ? '2.0.2' : '1.10.6';
  if (start.argv.includes('--version')) {
    yield* sys.write(1, `${own}\n`);
    return 0;
  }
  const options = readOptions(start.argv.slice(1));
  if (options.odd !== undefined) {
    yield* sys.sayNotSimulated(`not simulated: mongosh ${options.odd}\n`);
    return 125;
  }
  const { host, port, database, user, password } = options;
  const fd = yield* sys.attempt(dial(host, port));
  if (fd instanceof SysError) {
    const failed = /^(ENOTFOUND|EAI_AGAIN)$/.test(fd.errno)
      ? `getaddrinfo ${fd.errno} ${host}`
      : `connect ${fd.errno} ${host === 'localhost' ? '127.0.0.1' : host}:${port}`;
    yield* sys.write(2, `MongoNetworkError: ${failed}\n`);
    return 1;
  }
  // Like the real handshake, this waits for the server even if the script asks it nothing.
  const command = user === '' ? { hello: 1 } : { authenticate: 1 };
  const source = user === '' ? undefined : (options.source ?? 'admin');
  const reply = yield* askMongo(fd, JSON.stringify({ command, database, user, password, source }));
  if (user !== '' && reply.includes('"ok":0')) {
    yield* sys.write(2, 'MongoServerError: Authentication failed.\n');
    return 1;
  }
  const isTyped = options.scripts.length === 0 && options.files.length === 0;
  const isTerminal = yield* sys.isatty(0);
  const colors = isTerminal && (yield* sys.isatty(1)) && isTyped ? 'yes' : 'no';
  const address = `mongodb://${host}:${port}/${database === 'test' ? '' : database}?directConnection=true&serverSelectionTimeoutMS=2000&appName=mongosh+${own}`;
  const facts = { version, shell: own, database, user, password, colors, address };
  const quote = own.startsWith('1') ? '"' : "'";
  const shell = yield* Shell.open(start.env, SHELL_SOURCE, { ...facts, quote }, fd, askMongo);
  for (const path of options.files) {
    const text = yield* sys.attempt(sys.readText(path));
    if (text instanceof SysError) {
      yield* sys.write(2, `Error: ENOENT: no such file or directory, open '${path}'\n`);
      return 1;
    }
    const code = yield* once(shell, text, false);
    if (code !== undefined) return code;
  }
  for (const [i, text] of options.scripts.entries()) {
    const code = yield* once(shell, text, i === options.scripts.length - 1);
    if (code !== undefined) return code;
  }
  if (!isTyped && !options.isKept) return 0;
  if (!options.isQuiet) yield* greet(version, own, address);
  return yield* prompt(shell, isTerminal);
}

/** `use shop` and `show dbs` are no JavaScript. */
const asCode = (text: string) =>
  text.replace(
    /^\s*(use|show)[ \t]+([\w.-]+)[ \t]*;?[ \t]*$/gm,
    (_, does: string, name: string) => `${does}(${JSON.stringify(name)})`,
  );

/** The exit code where there is nothing more to do. */
function* once(shell: Shell, text: string, prints: boolean): Sys<number | undefined> {
  const done = yield* shell.run(asCode(text));
  if (done.kind === 'over') return done.code;
  if (done.kind === 'shown') {
    if (prints && done.text !== '') yield* sys.write(1, `${done.text}\n`);
    return undefined;
  }
  const fault = done.kind === 'open' ? 'SyntaxError: Unexpected end of input' : done.text;
  yield* sys.write(2, `${fault}\n`);
  return 1;
}

function* greet(version: string, own: string, address: string): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const time = new Date(Math.floor(unixUs / 1000)).toISOString().replace('Z', '+00:00');
  const id = Math.floor(unixUs / 1_000_000).toString(16);
  const rule = '------';
  yield* sys.write(
    1,
    `Current Mongosh Log ID:\t${id}a1b2c3d4e5f60718\nConnecting to:\t\t${address}\n` +
      `Using MongoDB:\t\t${version}\nUsing Mongosh:\t\t${own}\n\n` +
      'For mongosh info see: https://docs.mongodb.com/mongodb-shell/\n\n' +
      `${rule}\n   The server generated these startup warnings when booting\n` +
      `   ${time}: Access control is not enabled for the database. Read and write access to data and configuration is unrestricted\n` +
      `${rule}\n\n`,
  );
}

function* prompt(shell: Shell, isTerminal: boolean): Sys<number> {
  yield* sys.sigaction('INT', 'catch');
  let held = '';
  let text = '';
  for (;;) {
    yield* sys.write(1, text === '' ? `${yield* shell.text('database', undefined)}> ` : '... ');
    while (!held.includes('\n')) {
      const bytes = yield* sys.attempt(sys.read(0), 'EINTR');
      if (bytes instanceof SysError) {
        yield* sys.sigpending();
        if (text === '' && held === '') return 0;
        [text, held] = ['', '\n'];
      } else if (bytes.length === 0) {
        if (held === '') {
          yield* sys.write(1, isTerminal ? '\n' : '');
          return 0;
        }
        held += '\n';
      } else held += decodeUtf8(bytes);
    }
    text += held.slice(0, held.indexOf('\n') + 1);
    held = held.slice(held.indexOf('\n') + 1);
    if (text.trim() === '') {
      text = '';
      continue;
    }
    if (/^\s*(exit|quit)\s*;?\s*$/.test(text)) return 0;
    const done = yield* shell.run(asCode(text));
    if (done.kind === 'open') continue;
    text = '';
    if (done.kind === 'over') return done.code;
    if (done.text !== '') yield* sys.write(1, `${done.text}\n`);
  }
}
