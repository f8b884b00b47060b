/** The program `redis-cli`: one command, or a prompt. */
import {
  SysError,
  sys,
  type ProcessStart,
  type Sys,
  isUnresolved,
  errnoText,
} from '../../../linux/kernel/index.ts';
import { dial } from '../dial.ts';
import { bytesOfText, packed, textOfBytes } from '../socket-server.ts';
import { TooDeep, readReply, requestOf } from './protocol.ts';
import { failure, isFailure, type Reply } from './replies.ts';
import { shown, type Style } from './shown.ts';
import { splitLine } from './words.ts';

interface Options {
  host: string;
  port: number;
  user?: string;
  password?: string;
  hasWarning: boolean;
  database: number;
  times: number;
  pauseUs: number;
  takesInput: boolean;
  endsOnError: boolean;
  style?: Style;
  mode?: 'scan' | 'pipe';
  pattern?: string;
  script?: string;
  version?: boolean;
  help?: boolean;
}

const UNSAFE =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n";

/** Takes an option off the front; the option itself when it is not one of ours. */
function readOption(options: Options, args: string[]): string | undefined {
  const flag = args.shift()!;
  const next = () => args.shift() ?? '';
  const taken: Readonly<Record<string, () => unknown>> = {
    '-h': () => (options.host = next()),
    '-p': () => (options.port = Number(next())),
    '-a': () => ([options.password, options.hasWarning] = [next(), true]),
    '--pass': () => ([options.password, options.hasWarning] = [next(), true]),
    '--user': () => (options.user = next()),
    '--no-auth-warning': () => (options.hasWarning = false),
    '-n': () => (options.database = Number(next())),
    '-r': () => (options.times = Number(next())),
    '-i': () => (options.pauseUs = Number(next()) * 1_000_000),
    '-u': () => readAddress(options, next()),
    '-x': () => (options.takesInput = true),
    '-e': () => (options.endsOnError = true),
    '-2': () => undefined,
    '--raw': () => (options.style = 'raw'),
    '--no-raw': () => (options.style = 'terminal'),
    '--csv': () => (options.style = 'csv'),
    '--scan': () => (options.mode = 'scan'),
    '--pipe': () => (options.mode = 'pipe'),
    '--pattern': () => (options.pattern = next()),
    '--eval': () => (options.script = next()),
    '--version': () => (options.version = true),
    '-v': () => (options.version = true),
    '--help': () => (options.help = true),
  };
  const take = taken[flag];
  if (!take) return flag;
  take();
  return undefined;
}

/** `redis://user:password@host:port/1` */
function readAddress(options: Options, text: string): void {
  const found = /^rediss?:\/\/(?:([^:@]*)(?::([^@]*))?@)?([^:/]+)?(?::(\d+))?(?:\/(\d+))?/.exec(
    text,
  );
  if (!found) return;
  const [, user, password, host, port, database] = found;
  if (user !== undefined && user !== '') options.user = user;
  if (password !== undefined) [options.password, options.hasWarning] = [password, true];
  if (host !== undefined) options.host = host;
  if (port !== undefined) options.port = Number(port);
  if (database !== undefined) options.database = Number(database);
}

export function* redisCli(start: ProcessStart): Sys<number> {
  const version = start.env['REDIS_VERSION'] ?? '7.2.3';
  const args = start.argv.slice(1);
  const options: Options = {
    host: '127.0.0.1',
    port: 6379,
    hasWarning: false,
    database: 0,
    times: 1,
    pauseUs: 0,
    takesInput: false,
    endsOnError: false,
    ...(start.env['REDISCLI_AUTH'] !== undefined && { password: start.env['REDISCLI_AUTH'] }),
  };
  while (args[0]?.startsWith('-') === true) {
    const odd = readOption(options, args);
    if (odd === undefined) continue;
    yield* sys.sayNotSimulated(`not simulated: redis-cli ${odd}\n`);
    return 125;
  }
  if (options.version === true || options.help === true) {
    const usage = `redis-cli ${version}\n`;
    const more = '\nUsage: redis-cli [OPTIONS] [cmd [arg [arg ...]]]\n';
    yield* sys.write(1, options.help === true ? usage + more : usage);
    return 0;
  }
  if (options.hasWarning) yield* sys.write(2, UNSAFE);
  const fd = yield* sys.attempt(dial(options.host, options.port));
  const place = `${options.host}:${options.port}`;
  if (fd instanceof SysError) {
    const reason = isUnresolved(fd.errno) ? errnoText(fd.errno) : 'Connection refused';
    yield* sys.write(2, `Could not connect to Redis at ${place}: ${reason}\n`);
    return 1;
  }
  const style = options.style ?? ((yield* sys.isatty(1)) ? 'terminal' : 'raw');
  const client = new Client(fd, style, options.endsOnError, version);
  yield* client.enter(options);
  if (options.mode === 'scan') return yield* client.scan(options.pattern);
  if (options.mode === 'pipe') return yield* client.pipe();
  if (options.script !== undefined) return yield* client.evaluate(options.script, args);
  if (args.length === 0) return yield* client.prompt(place, options.database);
  const words = args.map(packed);
  if (options.takesInput) words.push(textOfBytes(yield* sys.readAll(0, { isHeld: true })));
  for (let i = 0; i < options.times; i++) {
    if (i > 0) yield* sys.sleep(options.pauseUs);
    const code = yield* client.run(words);
    if (code !== 0) return code;
  }
  return 0;
}

/** These answer with a text that is printed as it is, also on a terminal. */
const RAW =
  /^(info|lolwut|cluster (nodes|info)|client (list|info)|memory (malloc-stats|doctor)|latency (doctor|graph|histogram))$/i;
const ENDLESS = /^(subscribe|psubscribe|monitor)$/i;

class Client {
  private readonly fd: number;
  private readonly style: Style;
  private readonly endsOnError: boolean;
  private readonly version: string;
  private held = '';

  constructor(fd: number, style: Style, endsOnError: boolean, version: string) {
    this.fd = fd;
    this.style = style;
    this.endsOnError = endsOnError;
    this.version = version;
  }

  /** Says who asks, and for which database. */
  *enter({ user, password, database }: Options): Sys<void> {
    if (password !== undefined) {
      const name = user === undefined ? [] : [user];
      const reply = yield* this.ask(['AUTH', ...name, password]);
      if (reply !== undefined && isFailure(reply))
        yield* sys.write(2, `AUTH failed: ${reply.error}\n`);
    }
    if (database === 0) return;
    const reply = yield* this.ask(['SELECT', String(database)]);
    if (reply !== undefined && isFailure(reply))
      yield* sys.write(2, `SELECT ${database} failed: ${reply.error}\n`);
  }

  private *ask(words: readonly string[]): Sys<Reply | undefined> {
    const sent = yield* sys.attempt(sys.write(this.fd, bytesOfText(requestOf(words))));
    return sent instanceof SysError ? undefined : yield* this.next();
  }

  /** The next answer; undefined when the server is gone. */
  private *next(): Sys<Reply | undefined> {
    do {
      const reply = this.take();
      if (reply !== undefined) return reply;
    } while (yield* this.receive());
    return undefined;
  }

  /** The next answer, if it has arrived. */
  private take(): Reply | undefined {
    try {
      const found = readReply(this.held);
      if (found) this.held = this.held.slice(found.end);
      return found?.reply;
    } catch (error) {
      if (!(error instanceof TooDeep)) throw error;
      this.held = '';
      return failure('Error: No support for nested multi bulk replies with depth > 9');
    }
  }

  /** Returns false when the server is gone. */
  private *receive(): Sys<boolean> {
    const bytes = yield* sys.attempt(sys.read(this.fd));
    if (bytes instanceof SysError) return false;
    this.held += textOfBytes(bytes);
    return bytes.length > 0;
  }

  private *print(reply: Reply, isRaw = false): Sys<void> {
    const text = shown(reply, isRaw && typeof reply === 'string' ? 'raw' : this.style);
    yield* sys.write(1, bytesOfText(isRaw ? text.replace(/\n\n$/, '\n') : text));
  }

  *run(words: readonly string[]): Sys<number> {
    const [name = '', part = ''] = words;
    const reply = yield* this.ask(words);
    if (reply === undefined) {
      // SHUTDOWN is answered by the end of the server.
      return /^shutdown$/i.test(name) ? 0 : yield* reportClosed();
    }
    const isEndless = ENDLESS.test(name) && !isFailure(reply);
    if (isEndless && this.style !== 'raw' && !/^monitor$/i.test(name)) {
      const more = Number(this.version.split('.').slice(0, 2).join('.')) >= 7.2;
      const hint = more ? ' or any key to type command' : '';
      yield* sys.write(1, `Reading messages... (press Ctrl-C to quit${hint})\n`);
    }
    yield* this.print(reply, RAW.test(name) || RAW.test(`${name} ${part}`));
    while (isEndless) {
      const more = yield* this.next();
      if (more === undefined) return yield* reportClosed();
      yield* this.print(more);
    }
    return isFailure(reply) && this.endsOnError ? 1 : 0;
  }

  *prompt(place: string, begun: number): Sys<number> {
    const interactive = yield* sys.isatty(0);
    let held = '';
    let database = begun;
    let isOpen = false;
    for (;;) {
      const number = database === 0 ? '' : `[${database}]`;
      if (interactive) yield* sys.write(1, `${place}${number}${isOpen ? '(TX)' : ''}> `);
      while (!held.includes('\n')) {
        const bytes = yield* sys.read(0);
        if (bytes.length === 0) return 0;
        held += textOfBytes(bytes);
      }
      const line = held.slice(0, held.indexOf('\n')).trim();
      held = held.slice(held.indexOf('\n') + 1);
      const words = splitLine(line);
      if (words?.length === 0) continue;
      if (!words) {
        yield* sys.write(1, 'Invalid argument(s)\n');
        continue;
      }
      const name = words[0]!.toLowerCase();
      if (name === 'quit' || name === 'exit') return 0;
      if (name === 'clear') yield* sys.write(1, '\x1b[H\x1b[2J');
      else if (name === 'help' || name === '?') yield* sys.write(1, helpOf(this.version));
      else {
        // `5 INCR a` does it five times.
        const times = /^\d+$/.test(name) && words.length > 1 ? Number(words.shift()) : 1;
        const { monotonicUs: begunAt } = yield* sys.clock();
        for (let i = 0; i < times; i++) {
          const code = yield* this.run(words);
          if (code !== 0) return code;
        }
        const seconds = ((yield* sys.clock()).monotonicUs - begunAt) / 1_000_000;
        if (seconds >= 0.5 && this.style === 'terminal')
          yield* sys.write(1, `(${seconds.toFixed(2)}s)\n`);
        if (name === 'multi') isOpen = true;
        else if (name === 'exec' || name === 'discard') isOpen = false;
        else if (name === 'select' && /^\d+$/.test(words[1] ?? '')) database = Number(words[1]);
      }
    }
  }

  *scan(pattern: string | undefined): Sys<number> {
    let cursor = '0';
    do {
      const match = pattern === undefined ? [] : ['MATCH', packed(pattern)];
      const reply = yield* this.ask(['SCAN', cursor, ...match]);
      if (!Array.isArray(reply)) {
        if (reply !== undefined) yield* this.print(reply);
        return 1;
      }
      const [next, keys] = reply as unknown as readonly [string, readonly string[]];
      for (const key of keys) yield* this.print(key);
      cursor = next;
    } while (cursor !== '0');
    return 0;
  }

  /** `--eval file key1 key2 , arg1 arg2` */
  *evaluate(path: string, args: readonly string[]): Sys<number> {
    const source = yield* sys.attempt(sys.readText(path));
    if (source instanceof SysError) {
      yield* sys.write(2, `Can't open file '${path}': ${errnoText(source.errno)}\n`);
      return 1;
    }
    const at = args.indexOf(',');
    const keys = at < 0 ? args : args.slice(0, at);
    const rest = at < 0 ? [] : args.slice(at + 1);
    const words = [source, String(keys.length), ...keys, ...rest].map(packed);
    return yield* this.run(['EVAL', ...words]);
  }

  /** Sends what comes as it is, and counts the answers. */
  *pipe(): Sys<number> {
    let count = { errors: 0, replies: 0 };
    const mark = 'the-end-of-what-was-piped';
    const tally = function* (reply: Reply): Sys<void> {
      count.replies++;
      if (!isFailure(reply)) return;
      count.errors++;
      yield* sys.write(2, `${reply.error}\n`);
    };
    for (let isSending = true; isSending;) {
      ({ count, held: this.held } = yield* sys.turn('pipe', { count, held: this.held }));
      const ready = yield* sys.poll([this.fd, 0].map((fd) => ({ fd, read: true })));
      if (ready.some(({ fd }) => fd === this.fd)) {
        if (!(yield* this.receive())) return 1;
        for (let reply; (reply = this.take()) !== undefined;) yield* tally(reply);
        continue;
      }
      const bytes = yield* sys.read(0);
      isSending = bytes.length > 0;
      yield* sys.write(this.fd, isSending ? bytes : bytesOfText(requestOf(['ECHO', mark])));
    }
    yield* sys.write(1, 'All data transferred. Waiting for the last reply...\n');
    for (let reply; (reply = yield* this.next()) !== mark; yield* tally(reply))
      if (reply === undefined) return 1;
    const { errors, replies } = count;
    yield* sys.write(
      1,
      `Last reply received from server.\nerrors: ${errors}, replies: ${replies}\n`,
    );
    return errors > 0 ? 1 : 0;
  }
}

const helpOf = (version: string) =>
  `redis-cli ${version}
To get help about Redis commands type:
      "help @<group>" to get a list of commands in <group>
      "help <command>" for help on <command>
      "help <tab>" to get a list of possible help topics
      "quit" to exit

To set redis-cli preferences:
      ":set hints" enable online hints
      ":set nohints" disable online hints
Set your preferences in ~/.redisclirc
`;

function* reportClosed(): Sys<number> {
  yield* sys.write(2, 'Error: Server closed the connection\n');
  return 1;
}
