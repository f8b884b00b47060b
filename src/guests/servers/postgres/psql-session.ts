/** What psql knows while it works, and how it asks the server. */
import { decodeUtf8 } from '../../../lib/base/index.ts';
import {
  errnoText,
  SysError,
  sys,
  type ProcessStart,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { advance, readMore, type Source } from '../script-source.ts';
import { LOST, answer, connectTo, type Answer, type Target } from './connection.ts';
import { scriptText } from './encoding.ts';
import type { Format } from './psql-options.ts';
import { errorText, resultText } from './psql-print.ts';
import { interpolated } from './psql-script.ts';

export interface Branch {
  readonly isActive: boolean;
  /** One of its parts was taken, or it stands in one that is not. */
  readonly isOver: boolean;
}

export interface Psql {
  target: Target;
  fd: number;
  format: Format;
  variables: Readonly<Record<string, string>>;
  isTimed: boolean;
  /** I: idle, T: in a transaction, E: in one that failed. */
  state: string;
  source: Source;
  /** The number of scripts begun, which gives each one's loop a name. */
  scripts: number;
  /** The file that the rows of a COPY go to. */
  copyTo?: string | undefined;
  /** The file that results go to, in place of standard output. */
  output?: string | undefined;
  /** What \if, \elif and \else have chosen so far, the innermost last. */
  branches: readonly Branch[];
  readonly isQuiet: boolean;
  readonly isTerminal: boolean;
  readonly echoes: string;
  readonly env: ProcessStart['env'];
}

/** A complaint of psql itself; in a file with its place. */
export function* say({ source }: Psql, text: string): Sys<void> {
  const { file, line } = source;
  const isPlain = file === undefined;
  yield* sys.write(
    2,
    `${isPlain ? text.replace(/^error: /, '') : `psql:${file}:${line}: ${text}`}\n`,
  );
}

/** Prints and records a "not simulated" message. */
export function* refuse(psql: Psql, text: string): Sys<'failed'> {
  yield* sys.recordNotSimulated(text);
  yield* say(psql, text);
  return 'failed';
}

export const fileError = ({ errno }: SysError) => errnoText(errno);

/** In place of a descriptor. */
export const NOT_CONNECTED = -1;

/** To where results go. */
export function* print({ output }: Psql, text: string): Sys<void> {
  if (output === undefined) return void (yield* sys.write(1, text));
  const fd = yield* sys.open(output, { write: true, create: true, append: true }, 0o644);
  yield* sys.write(fd, text);
  yield* sys.close(fd);
}

/** False when something went wrong. */
export function* runText(psql: Psql, given: string): Sys<boolean> {
  const text = interpolated(given, psql.variables);
  if (psql.echoes === 'queries') yield* sys.write(1, `${text}\n`);
  if (psql.fd === NOT_CONNECTED) {
    yield* say(psql, 'error: You are currently not connected to a database.');
    return false;
  }
  const begun = yield* sys.clock();
  const reply = yield* answer(psql.fd, text, () => copyLines(psql));
  psql.state = reply.state;
  let isFine = true;
  for (const one of reply.answers) {
    if (!(yield* show(psql, one, text))) isFine = false;
  }
  if (reply.state === LOST) return yield* reconnect(psql);
  for (const { channel, payload, pid } of reply.notifications) {
    const more = payload === '' ? '' : ` with payload "${payload}"`;
    const by = `received from server process with PID ${pid}`;
    yield* sys.write(1, `Asynchronous notification "${channel}"${more} ${by}.\n`);
  }
  if (psql.isTimed) {
    const { unixUs } = yield* sys.clock();
    yield* sys.write(1, `Time: ${((unixUs - begun.unixUs) / 1000).toFixed(3)} ms\n`);
  }
  return isFine;
}

const GONE = `server closed the connection unexpectedly
\tThis probably means the server terminated abnormally
\tbefore or while processing the request.
`;

/** Ends psql with exit code 2. */
export class ConnectionLost extends Error {}

function* reconnect(psql: Psql): Sys<false> {
  yield* sys.write(2, GONE);
  if (!psql.isTerminal) {
    yield* say(psql, 'error: connection to server was lost');
    throw new ConnectionLost();
  }
  yield* sys.close(psql.fd);
  const fd = yield* connectTo(psql.target);
  const result = typeof fd === 'number' ? 'Succeeded' : 'Failed';
  yield* sys.write(2, `The connection to the server was lost. Attempting reset: ${result}.\n`);
  psql.fd = typeof fd === 'number' ? fd : NOT_CONNECTED;
  psql.state = 'I';
  return false;
}

function* show(psql: Psql, one: Answer, text: string): Sys<boolean> {
  const { file, line } = psql.source;
  const prefix = file === undefined ? '' : `psql:${file}:${line}: `;
  for (const notice of one.notices) yield* sys.write(2, prefix + errorText(notice, text));
  if (one.error) {
    yield* sys.write(2, prefix + errorText(one.error, text));
    if (psql.echoes === 'errors') yield* sys.write(2, `STATEMENT:  ${text}\n`);
    return false;
  }
  if (one.copied !== undefined && psql.copyTo !== undefined) {
    const done = yield* sys.attempt(sys.writeFile(psql.copyTo, one.copied));
    if (done instanceof SysError) {
      yield* say(psql, `error: ${psql.copyTo}: ${fileError(done)}`);
      return false;
    }
    yield* sys.write(1, `${one.tag}\n`);
    return true;
  }
  if (one.copied !== undefined) yield* print(psql, one.copied);
  if (one.columns) yield* print(psql, resultText(one, psql.format));
  // Behind rows only a change says what it did.
  const isSaid = !one.columns || /^(INSERT|UPDATE|DELETE|MERGE)/.test(one.tag);
  const isCopyOut = one.copied !== undefined;
  if (isSaid && !isCopyOut && !psql.isQuiet && one.tag !== '') yield* print(psql, `${one.tag}\n`);
  return true;
}

/** The rows of `COPY ... FROM stdin` follow the statement, up to a line of backslash and point. */
function* copyLines({ source, isTerminal }: Psql): Sys<string> {
  if (isTerminal && source.file === undefined && source.fd === undefined)
    return yield* typedLines();
  // The rest of the line that ended the statement is not data.
  advance(source, source.text.indexOf('\n', source.at) + 1 || source.text.length);
  const findEnd = () => /^\\\.\r?$/m.exec(source.text.slice(source.at));
  let end = findEnd();
  while (!end && (yield* readMore(source, scriptText))) end = findEnd();
  const rows = source.text.slice(source.at, end ? source.at + end.index : undefined);
  advance(source, source.at + rows.length + (end?.[0].length ?? 0));
  return rows;
}

function* typedLines(): Sys<string> {
  yield* sys.write(1, COPY_HINT);
  for (let text = ''; ;) {
    yield* sys.write(1, '>> ');
    const line = decodeUtf8(yield* sys.read(0));
    if (line === '' || /^\\\.\r?\n$/.test(line)) return text;
    text += line;
  }
}
const COPY_HINT = `Enter data to be copied followed by a newline.
End with a backslash and a period on a line by itself, or an EOF signal.
`;
