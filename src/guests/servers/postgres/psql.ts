/** The program `psql`: statements of its command line, of files, or of a prompt. */
import { wordTable } from '../../../lib/base/index.ts';
import { SysError, sys, type ProcessStart, type Sys } from '../../../linux/kernel/index.ts';
import { advance, readMore, sourceOf, withInput, type Source } from '../script-source.ts';
import { connectTo, type ConnectFailure } from './connection.ts';
import { scriptText } from './encoding.ts';
import { command, shellOut, type Verdict } from './psql-commands.ts';
import { optionsOf, targetOf, type Options } from './psql-options.ts';
import { nextPiece, readArguments, restOfLine, type Piece } from './psql-script.ts';
import {
  ConnectionLost,
  NOT_CONNECTED,
  fileError,
  runText,
  say,
  type Psql,
} from './psql-session.ts';
import { reportIgnored } from '../ignored-settings.ts';
import { called, fail, refuseOption } from './client.ts';

export function* psql(start: ProcessStart): Sys<number> {
  const call = yield* called('psql', start);
  if (typeof call === 'number') return call;
  const options = yield* optionsOf(call.given, start.env);
  if (typeof options === 'string') return yield* refuseOption(`psql ${options}`);
  const startup = start.env['PSQLRC'] ?? `${start.env['HOME']}/.psqlrc`;
  if (!call.has('X') && (yield* sys.exists(startup))) yield* reportIgnored('psql', [startup]);
  const emptied =
    options.output === undefined || (yield* sys.attempt(sys.writeFile(options.output, '')));
  if (emptied instanceof SysError)
    return yield* fail(call, `${options.output}: ${fileError(emptied)}`);
  const fd = yield* connectTo(options.target);
  if (typeof fd !== 'number') {
    yield* sys.write(2, `psql: error: ${fd.text}\n`);
    return 2;
  }
  const session: Psql = {
    target: options.target,
    fd,
    format: options.format,
    variables: options.variables,
    isTimed: false,
    state: 'I',
    source: sourceOf(''),
    scripts: 0,
    isQuiet: options.isQuiet,
    isTerminal: false,
    echoes: options.echoes,
    env: start.env,
    branches: [],
    output: options.output,
  };
  try {
    if (options.actions.length > 0) return yield* actions(session, options);
    if (yield* sys.isatty(0))
      return options.isSingle
        ? yield* fail(call, '-1 can only be used in non-interactive mode')
        : yield* prompt({ ...session, isTerminal: true }, call.version);
    session.source = sourceOf('', 0);
    if (options.isSingle) yield* runText({ ...session, isQuiet: true }, 'BEGIN');
    const code = codeOf(yield* script(session));
    if (options.isSingle)
      yield* runText({ ...session, isQuiet: true }, code === 0 ? 'COMMIT' : 'ROLLBACK');
    return code;
  } catch (error) {
    if (error instanceof ConnectionLost) return 2;
    throw error;
  }
}

const codeOf = (verdict: Verdict) => (verdict === 'failed' ? 3 : 0);

const stops = ({ variables }: Psql) => /^(1|on|true|yes)$/i.test(variables['ON_ERROR_STOP'] ?? '');

/** All `-c` and `-f`, in their order. */
function* actions(session: Psql, { actions: all, isSingle }: Options): Sys<number> {
  let code = 0;
  if (isSingle) yield* runText({ ...session, isQuiet: true }, 'BEGIN');
  for (const [kind, value] of all) {
    if (kind === 'file') {
      const verdict = yield* include(session, value);
      if (verdict instanceof SysError) {
        yield* sys.write(
          2,
          verdict.errno === 'EISDIR'
            ? `psql:${value}: error: could not read from input file: Is a directory\n`
            : `psql: error: ${value}: ${fileError(verdict)}\n`,
        );
        return 1;
      }
      code = codeOf(verdict);
    } else code = (yield* single(session, value)) ? 0 : 1;
    if (code !== 0 && stops(session)) break;
  }
  if (isSingle) yield* runText({ ...session, isQuiet: true }, code === 0 ? 'COMMIT' : 'ROLLBACK');
  return code;
}

/** `-c`: one command with a backslash, or statements that go to the server as they are. */
function* single(session: Psql, text: string): Sys<boolean> {
  if (!text.trimStart().startsWith('\\')) {
    // The rows of a COPY come from standard input.
    session.source = sourceOf('', 0);
    return yield* runText({ ...session, variables: {} }, text);
  }
  session.source = sourceOf(text.trim(), 0);
  const piece = nextPiece(session.source.text, 0);
  return piece.kind === 'open' || (yield* act(session, piece)) !== 'failed';
}

function include(session: Psql, file: string): Sys<Verdict | SysError> {
  return withInput(file, function* (fd) {
    const { source } = session;
    session.source = sourceOf('', fd, file === '-' ? '<stdin>' : file);
    const verdict = yield* script(session);
    session.source = source;
    return verdict;
  });
}

/** Everything that a source has. A failure ends it only if the user wants that. */
function* script(session: Psql): Sys<Verdict> {
  const loop = `script ${session.scripts++}`;
  for (;;) {
    const { source } = session;
    const piece = nextPiece(source.text, source.at);
    if (piece.kind === 'open' && source.fd !== undefined) {
      if (piece.text === '') advance(source, source.text.length);
      Object.assign(session, yield* sys.turn(loop, session));
      yield* readMore(session.source, scriptText);
      continue;
    }
    if (piece.kind === 'open') {
      advance(source, source.text.trimEnd().length);
      source.at = source.text.length;
      const isFine = isBlank(piece.text) || (yield* runText(session, piece.text.trimEnd()));
      return isFine || !stops(session) ? 'fine' : 'failed';
    }
    const verdict = yield* act(session, piece);
    if (verdict === 'quit') return 'fine';
    if (verdict === 'failed' && stops(session)) return 'failed';
  }
}

const isBlank = (text: string) => text.replace(/--[^\n]*/g, '').trim() === '';

function* act(session: Psql, piece: Exclude<Piece, { kind: 'open' }>): Sys<Verdict> {
  const { source } = session;
  const isSkipped = session.branches.some(({ isActive }) => !isActive);
  if (piece.kind === 'statement') {
    advance(source, piece.end);
    if (isSkipped) return 'fine';
    if (session.echoes === 'all') yield* sys.write(1, `${piece.text}\n`);
    if (piece.text === ';') return 'fine';
    return (yield* runText(session, piece.text)) ? 'fine' : 'failed';
  }
  const { name, buffer } = piece;
  advance(source, piece.at);
  if (isSkipped && !/^\\(if|elif|else|endif)$/.test(name)) {
    source.at = restOfLine(source.text, source.at).end;
    return 'fine';
  }
  if (name === '\\!' || name === '\\copy') {
    const { line, end } = restOfLine(source.text, source.at);
    source.at = end;
    if (name === '\\copy') return yield* copy(session, line);
    yield* shellOut(session, line);
    return 'fine';
  }
  const { args, end } = readArguments(source.text, source.at, session.variables);
  source.at = end;
  // Two backslashes only end the arguments of a command.
  if (name === '\\') {
    if (source.text[source.at] === '\\') source.at++;
    return 'fine';
  }
  if (/^\\(i|include|ir|include_relative)$/.test(name)) {
    const [given = ''] = args;
    const isBeside = name.includes('r') && !given.startsWith('/') && source.file !== undefined;
    const file = isBeside ? source.file.replace(/[^/]*$/, '') + given : given;
    const verdict = yield* includeAgain(session, file);
    if (!(verdict instanceof SysError)) return verdict;
    yield* say(session, `error: ${args[0]}: ${fileError(verdict)}`);
    return 'failed';
  }
  const verdict = yield* command(session, name, args, buffer);
  // What was typed before a command that does not use it goes on behind it.
  const isUsed = /^\\(g|gx|gset|gexec|watch|r|reset|q|quit)$/.test(name) || isBlank(buffer);
  if (!isUsed)
    source.text = `${source.text.slice(0, source.at)}\n${buffer}${source.text.slice(source.at)}`;
  return verdict;
}

/** Files may name each other in a circle. */
const FILES_MAX = 50;

function* includeAgain(session: Psql, file: string): Sys<Verdict | SysError> {
  const depth = Number(session.variables[' depth'] ?? 0) + 1;
  if (depth > FILES_MAX) {
    yield* say(session, `error: ${file}: Too many open files`);
    return 'failed';
  }
  session.variables = { ...session.variables, ' depth': String(depth) };
  const verdict = yield* include(session, file);
  session.variables = { ...session.variables, ' depth': String(depth - 1) };
  return verdict;
}

/** `\copy TABLE from FILE`: the file is on the client's side. */
function* copy(session: Psql, line: string): Sys<Verdict> {
  const found = /^(.*?)\s+(from|to)\s+(?:'([^']*)'|(\S+))(.*)$/is.exec(line);
  if (!found) {
    yield* say(session, 'error: \\copy: arguments required');
    return 'failed';
  }
  const [, table = '', way = '', quoted, word = '', options = ''] = found;
  const file = quoted ?? word;
  const isIn = way.toLowerCase() === 'from';
  const isStream = quoted === undefined && /^p?std(in|out)$/i.test(word);
  const statement = `COPY ${table} ${isIn ? 'FROM STDIN' : 'TO STDOUT'}${options}`;
  if (isStream) return (yield* runText(session, statement)) ? 'fine' : 'failed';
  if (!isIn) {
    session.copyTo = file;
    const isFine = yield* runText(session, statement);
    session.copyTo = undefined;
    return isFine ? 'fine' : 'failed';
  }
  const isFine = yield* withInput(file, (fd) =>
    runWithRows(session, statement, {
      ...sourceOf('', fd, session.source.file),
      line: session.source.line,
    }),
  );
  if (isFine instanceof SysError) {
    yield* say(session, `error: ${file}: ${fileError(isFine)}`);
    return 'failed';
  }
  return isFine ? 'fine' : 'failed';
}

function* runWithRows(session: Psql, statement: string, rows: Source): Sys<boolean> {
  const { source } = session;
  session.source = rows;
  const isFine = yield* runText(session, statement);
  session.source = source;
  return isFine;
}

/** What stands before the sign of the prompt, by what is open. */
const SIGNS: Readonly<Record<string, string>> = wordTable({
  'open-string': "'",
  'open-name': '"',
  'open-dollar': '$',
  'open-comment': '*',
  parenthesis: '(',
  statement: '-',
});

function* prompt(session: Psql, version: string): Sys<number> {
  yield* sys.write(1, `psql (${version})\nType "help" for help.\n\n`);
  const { source } = session;
  for (let why = ''; ;) {
    const sign = why === '' ? '=' : SIGNS[why]!;
    const mark = { T: '*', E: '!' }[session.state] ?? '';
    const own = `${session.target.database}${sign}${mark}# `;
    yield* sys.write(1, session.fd === NOT_CONNECTED ? '!?> ' : own);
    const line = yield* readLine();
    if (line === undefined) {
      yield* sys.write(1, '\\q\n');
      return 0;
    }
    const word = line.trim().replace(/;$/, '');
    if (why === '' && /^(exit|quit)$/.test(word)) return 0;
    if (why === '' && word === 'help') {
      yield* sys.write(1, HELP);
      continue;
    }
    source.text += `${line}\n`;
    why = '';
    while (why === '' && source.at < source.text.length) {
      const piece = nextPiece(source.text, source.at);
      if (piece.kind !== 'open') {
        if ((yield* act(session, piece)) === 'quit') return 0;
      } else if (isBlank(piece.text)) source.at = source.text.length;
      else why = piece.why;
    }
    // What is done is forgotten.
    source.text = source.text.slice(source.at);
    source.at = 0;
  }
}

const HELP = `You are using psql, the command-line interface to PostgreSQL.
Type:  \\copyright for distribution terms
       \\h for help with SQL commands
       \\? for help with psql commands
       \\g or terminate with semicolon to execute query
       \\q to quit
`;

/** One line of the terminal; undefined at its end. */
function* readLine(): Sys<string | undefined> {
  const bytes = yield* sys.read(0);
  return bytes.length === 0 ? undefined : scriptText(bytes).replace(/\n$/, '');
}

/** The program `pg_isready`. */
export function* pgIsReady(start: ProcessStart): Sys<number> {
  const call = yield* called('pg_isready', start);
  if (typeof call === 'number') return call;
  const PGCONNECT_TIMEOUT = call.all('t').at(-1) ?? '3';
  const target = yield* targetOf(call.given, { ...start.env, PGCONNECT_TIMEOUT });
  const fd = yield* connectTo(target);
  const code = target.user === '' ? 3 : pingCode(fd);
  const words = ['accepting connections', 'rejecting connections', 'no response', 'no attempt'][
    code
  ]!;
  if (!call.has('q')) yield* sys.write(1, `${target.host}:${target.port} - ${words}\n`);
  return code;
}

function pingCode(fd: number | ConnectFailure): number {
  if (typeof fd === 'number') return 0;
  return fd.isRejected ? Number(fd.text.endsWith('shutting down')) : 2;
}
