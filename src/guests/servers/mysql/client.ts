/** The program `mysql` (`mariadb`). */
import { decodeUtf8, shortHelp } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { advance, readMore, sourceOf, withInput, type Source } from '../script-source.ts';
import { say } from '../socket-server.ts';
import { splitStatements } from '../sql/lexer.ts';
import { open, run, type Target } from './connection.ts';
import { flavourOf } from './flavour.ts';
import { optionsOf, type Options } from './options.ts';
import { errorLine, resultText, spoken, type Manner } from './print.ts';
import { packet } from './packets.ts';
import { QUIT } from './protocol.ts';
import { nextPiece, type Piece } from './script.ts';

export const OPEN_PASSWORD =
  '[Warning] Using a password on the command line interface can be insecure.\n';

/** What the program knows while it works. */
interface Client {
  readonly target: Target;
  fd: number;
  database: string;
  delimiter: string;
  /** The number of scripts begun, which gives each one's loop a name. */
  scripts: number;
  readonly manner: Manner;
  readonly isForced: boolean;
  readonly name: string;
  readonly version: string;
  readonly env: ProcessStart['env'];
}

export function* mysql(start: ProcessStart): Sys<number> {
  const { version, isMaria } = flavourOf(start.env);
  const name = isMaria ? 'mariadb' : 'mysql';
  if (start.argv.some((arg) => arg === '--version' || arg === '-V')) {
    yield* sys.write(1, `${name}  Ver ${version} for Linux on x86_64\n`);
    return 0;
  }
  const options = yield* optionsOf(start);
  if (typeof options === 'string') {
    yield* sys.write(2, `${name}: [ERROR] ${options}.\n`);
    return 7;
  }
  if (options.hasOpenPassword && !isMaria) yield* sys.write(2, `${name}: ${OPEN_PASSWORD}`);
  const { database, statement } = options;
  const fd = yield* open(options, database);
  if (typeof fd === 'string') {
    yield* sys.write(2, `${fd}\n`);
    return 1;
  }
  const isTerminal = yield* sys.isatty(1);
  const manner = mannerOf(options, isTerminal && !options.plain.has('B'));
  const client: Client = {
    target: options,
    fd,
    database,
    delimiter: ';',
    scripts: 0,
    manner,
    isForced: options.plain.has('f'),
    name,
    version,
    env: start.env,
  };
  if (statement !== undefined) return yield* script(client, sourceOf(statement), 0);
  if (yield* sys.isatty(0)) return yield* prompt({ ...client, manner: mannerOf(options, true) });
  const code = yield* withInput('-', (input) => script(client, sourceOf('', input), 0));
  if (!(code instanceof SysError)) return code;
  yield* sys.write(
    2,
    "ERROR: Can't initialize batch_readline - may be the input source is a directory or a block device.\n",
  );
  return 1;
}

const mannerOf = ({ plain }: Options, isFramed: boolean): Manner => ({
  way: plain.has('E') ? 'lines' : plain.has('t') || isFramed ? 'frame' : 'tabs',
  hasNames: !plain.has('N') && !(plain.has('s') && !plain.has('t')),
  isRaw: plain.has('r'),
});

/** Files may name each other in a circle. */
const FILES_MAX = 50;

/** Everything that a text has; the first mistake ends it. */
function* script(client: Client, source: Source, depth: number): Sys<number> {
  const loop = `script ${client.scripts++}`;
  while (source.at < source.text.length || source.fd !== undefined) {
    const piece = nextPiece(source.text, source.at, client.delimiter);
    advance(source, piece.at);
    if (piece.kind === 'open' && source.fd !== undefined) {
      const saved = yield* sys.turn(loop, { client, source });
      Object.assign(client, saved.client);
      yield* readMore(Object.assign(source, saved.source), decodeUtf8);
      continue;
    }
    const { line, file } = source;
    advance(source, piece.kind === 'open' ? source.text.length : piece.end);
    const wrong = yield* act(client, piece, depth);
    if (wrong === 'quit') return 0;
    if (wrong === undefined) continue;
    const where = `at line ${line}${file === undefined ? '' : ` in file: '${file}'`}`;
    yield* sys.write(2, `${wrong.replace('@', where)}\n`);
    if (!client.isForced) return 1;
  }
  return 0;
}

/** What went wrong, with an @ in the place of the line; undefined if nothing did. */
function* act(client: Client, piece: Piece, depth: number): Sys<string | undefined> {
  if (piece.kind === 'command') return yield* command(client, piece, depth);
  const text = piece.text.trim();
  if (text === '') return undefined;
  const isVertical = piece.kind === 'statement' && piece.sign === 'ego';
  const manner: Manner = isVertical ? { ...client.manner, way: 'lines' } : client.manner;
  // With another delimiter there may be several between two of them.
  for (const part of statementsOf(text, client.delimiter)) {
    const reply = yield* run(client.fd, part);
    if (reply.kind === 'error') return errorLine(reply).replace('): ', ') @: ');
    if (reply.kind === 'rows') yield* sys.write(1, resultText(reply, manner));
  }
  return undefined;
}

const statementsOf = (text: string, delimiter: string) =>
  delimiter === ';' || /^create\b/i.test(text)
    ? [text]
    : splitStatements(text, 'mysql').map((part) => part.text.trim().replace(/;$/, ''));

type Command = Piece & { readonly kind: 'command' };

function* command(
  client: Client,
  { name, argument }: Command,
  depth: number,
): Sys<string | undefined> {
  if (name.startsWith('\\')) return `ERROR @: Unknown command '${name}'.`;
  if (!COMMANDS.includes(name)) {
    const message = `not simulated: ${client.name}'s ${name}`;
    yield* sys.recordNotSimulated(message);
    return `ERROR @: ${message}`;
  }
  switch (name) {
    case 'exit':
    case 'quit':
      return 'quit';
    case 'delimiter':
      if (argument === '')
        return "ERROR @: DELIMITER must be followed by a 'delimiter' character or string";
      client.delimiter = argument;
      return undefined;
    case 'use':
      return yield* use(client, argument.replace(/^`(.*)`$/, '$1'));
    case 'source': {
      const failed = `ERROR @: Failed to open file '${argument}', error:`;
      if (depth >= FILES_MAX) return `${failed} 24`;
      const code = yield* withInput(argument, (fd) =>
        script(client, sourceOf('', fd, argument), depth + 1),
      );
      if (code instanceof SysError) return `${failed} 2`;
      // The mistake has been told already.
      return code === 0 ? undefined : 'quit';
    }
    case 'system': {
      const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
      const argv = ['sh', '-c', argument];
      const pid = yield* sys.attempt(sys.spawn({ path: '/bin/sh', argv, env: client.env, fds }));
      if (!(pid instanceof SysError)) yield* sys.waitpid(pid);
      return undefined;
    }
    case 'help':
    case '?':
      yield* sys.write(1, shortHelp(COMMANDS, 'commands'));
      return undefined;
    default:
      // The other commands change settings that have no effect here.
      return undefined;
  }
}

/** The commands that `help` lists. Any other is refused. */
const COMMANDS =
  '? charset clear delimiter exit go help nopager notee nowarning quit rehash sandbox source system use warnings'.split(
    ' ',
  );

function* use(client: Client, database: string): Sys<string | undefined> {
  if (database === '') return 'ERROR @: USE must be followed by a database name';
  const reply = yield* run(client.fd, `USE \`${database.replaceAll('`', '``')}\``);
  if (reply.kind === 'error') return errorLine(reply).replace('): ', ') @: ');
  client.database = database;
  return undefined;
}

function* prompt(client: Client): Sys<number> {
  const isMaria = client.name === 'mariadb';
  const monitor = isMaria ? 'MariaDB' : 'MySQL';
  yield* sys.write(
    1,
    `Welcome to the ${monitor} monitor.  Commands end with ; or \\g.\nYour ${monitor} connection id is 8\n` +
      `Server version: ${client.version}\n\nType 'help;' or '\\h' for help. Type '\\c' to clear the current input statement.\n\n`,
  );
  let text = '';
  for (let why = ''; ;) {
    const place = isMaria ? `MariaDB [${client.database || '(none)'}]` : 'mysql';
    yield* sys.write(1, why === '' ? `${place}> ` : `${`${why}> `.padStart(place.length + 2)}`);
    const bytes = yield* sys.read(0);
    text += decodeUtf8(bytes);
    const isOver = bytes.length === 0;
    for (why = ''; why === '' && text.trim() !== '' && !isOver;) {
      const piece = nextPiece(text, 0, client.delimiter);
      if (piece.kind === 'open') {
        if (piece.text.trim() === '') text = '';
        else ({ why } = piece);
        continue;
      }
      text = text.slice(piece.end);
      if ((yield* answerTo(client, piece)) === 'quit') return yield* leave(client.fd);
    }
    if (isOver) return yield* leave(client.fd);
  }
}

function* leave(fd: number): Sys<number> {
  yield* say(fd, packet(QUIT));
  yield* sys.write(1, 'Bye\n');
  return 0;
}

/** The answer to a piece that was typed. */
function* answerTo(
  client: Client,
  piece: Exclude<Piece, { kind: 'open' }>,
): Sys<string | undefined> {
  if (piece.kind === 'command') {
    const wrong = yield* command(client, piece, 0);
    if (wrong === 'quit') return wrong;
    if (wrong !== undefined) yield* sys.write(1, `${wrong.replace(' @', '')}\n`);
    else if (piece.name === 'use') yield* sys.write(1, 'Database changed\n');
    return undefined;
  }
  if (piece.text === '') {
    yield* sys.write(1, 'ERROR: \nNo query specified\n\n');
    return undefined;
  }
  const begun = yield* sys.clock();
  const reply = yield* run(client.fd, piece.text);
  const { unixUs } = yield* sys.clock();
  const seconds = ((unixUs - begun.unixUs) / 1e6).toFixed(2);
  const manner: Manner = piece.sign === 'ego' ? { ...client.manner, way: 'lines' } : client.manner;
  yield* sys.write(1, `${spoken(reply, manner, seconds)}\n`);
  return undefined;
}
