/** The client's side of a connection to PostgreSQL, for psql and for the programs of images. */
import { SysError, errnoText, sys, within, type Sys } from '../../../linux/kernel/index.ts';
import { packed, say, textOfBytes, unpacked } from '../socket-server.ts';
import { scriptBytes } from './encoding.ts';
import {
  NO_PROTOCOL,
  PROTOCOL,
  int32,
  message,
  readDescription,
  readError,
  readInt,
  readRow,
  takeMessage,
  type ErrorFields,
  type Message,
} from './protocol.ts';

export interface Target {
  /** `connect_timeout`, for connecting and logging in. */
  readonly timeoutUs?: number | undefined;
  /** A host name, an address, or the directory of a Unix socket. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly database: string;
  readonly password: string | undefined;
}

/** What one statement of a query came to. */
export interface Answer {
  readonly columns: readonly { readonly name: string; readonly oid: number }[] | undefined;
  readonly rows: readonly (readonly (string | null)[])[];
  readonly tag: string;
  readonly error: ErrorFields | undefined;
  readonly notices: readonly ErrorFields[];
  /** What COPY ... TO stdout wrote. */
  readonly copied: string | undefined;
}
export interface Notification {
  readonly pid: number;
  readonly channel: string;
  readonly payload: string;
}
export interface Reply {
  readonly notifications: readonly Notification[];
  readonly answers: readonly Answer[];
  /** I: idle, T: in a transaction, E: in one that failed. */
  readonly state: string;
}

export interface ConnectFailure {
  /** The server answered, but rejected the login. */
  readonly isRejected: boolean;
  /** libpq's error message. */
  readonly text: string;
}

/** Returns the connection's descriptor, or why there is none. */
export function* connectTo(target: Target): Sys<number | ConnectFailure> {
  const { host, port } = target;
  if (target.user === '') {
    const { uid } = yield* sys.getuid();
    return { isRejected: false, text: `local user with ID ${uid} does not exist` };
  }
  if (host.startsWith('/')) {
    const path = `${host}/.s.PGSQL.${port}`;
    const hint = 'locally and accepting connections on that socket';
    return yield* connectBy(sys.connectUnix(path), target, `on socket "${path}"`, hint);
  }
  const found = yield* sys.attemptExcept(sys.resolve(host), 'EINTR');
  if (found instanceof SysError) {
    const isMusl = yield* sys.exists('/etc/alpine-release');
    const reason = isMusl ? 'Name does not resolve' : errnoText(found.errno);
    return {
      isRejected: false,
      text: `could not translate host name "${host}" to address: ${reason}`,
    };
  }
  const address = found.addresses[0] ?? host;
  const place = `at "${host}"${address === host ? '' : ` (${address})`}, port ${port}`;
  const hint = 'on that host and accepting TCP/IP connections';
  return yield* connectBy(sys.connect(address, port), target, place, hint);
}

function* connectBy(
  connect: Sys<number>,
  target: Target,
  place: string,
  hint: string,
): Sys<number | ConnectFailure> {
  const { timeoutUs } = target;
  const login = logIn(connect, target, place, hint);
  if (timeoutUs === undefined) return yield* login;
  const untilUs = (yield* sys.clock()).monotonicUs + timeoutUs;
  const result = yield* within(timeoutUs, login);
  if (typeof result === 'number' || (yield* sys.clock()).monotonicUs < untilUs) return result;
  return { isRejected: false, text: `connection to server ${place} failed: timeout expired` };
}

function* logIn(
  connect: Sys<number>,
  target: Target,
  place: string,
  hint: string,
): Sys<number | ConnectFailure> {
  const failure = (reason: string, isRejected = false) => ({
    isRejected,
    text: `connection to server ${place} failed: ${reason}`,
  });
  const fd = yield* sys.attemptExcept(connect, 'EINTR');
  if (fd instanceof SysError)
    return failure(`${errnoText(fd.errno)}\n\tIs the server running ${hint}?`);
  yield* sys.keepalive(fd, {});
  const names = packed(`user\0${target.user}\0database\0${target.database}\0\0`);
  yield* say(fd, int32(names.length + 8) + int32(PROTOCOL) + names);
  let held = '';
  for (;;) {
    const next = yield* receive(fd, held);
    if (!next) return failure('server closed the connection unexpectedly');
    held = next.rest;
    const { type, body } = next.message;
    if (type === 'Z') return fd;
    if (type === 'E') {
      yield* sys.close(fd);
      const fields = readError(body);
      return failure(`${fields['S']}:  ${fields['M']}`, true);
    }
    if (type !== 'R' || readInt(body, 0) === 0) continue;
    if (target.password === undefined) {
      yield* sys.close(fd);
      return failure('fe_sendauth: no password supplied', true);
    }
    yield* say(fd, message('p', `${packed(target.password)}\0`));
  }
}

/** The state of a reply after which the server hung up. */
export const LOST = 'lost';

/** Answers of all statements; undefined when the server hung up without an error. */
export function* ask(fd: number, text: string): Sys<readonly Answer[] | undefined> {
  const { answers, state } = yield* answer(fd, text, noLines);
  return state === LOST && !answers.some(({ error }) => error) ? undefined : answers;
}

function* noLines(): Sys<string> {
  return '';
}

interface Open {
  columns: Answer['columns'];
  rows: (string | null)[][];
  notices: ErrorFields[];
  copied: string[] | undefined;
}
const begun = (): Open => ({ columns: undefined, rows: [], notices: [], copied: undefined });
const ended = ({ copied, ...open }: Open, tag: string, error?: ErrorFields): Answer => ({
  ...open,
  tag,
  error,
  copied: copied?.join(''),
});

/** `lines` gives the rows that a COPY asks for. */
export function* answer(fd: number, text: string, lines: () => Sys<string>): Sys<Reply> {
  // Even if this fails, the server's last message can still be read.
  yield* say(fd, message('Q', `${scriptBytes(text)}\0`));
  const answers: Answer[] = [];
  const notifications: Notification[] = [];
  let open = begun();
  let held = '';
  for (;;) {
    const next = yield* receive(fd, held);
    if (!next) return { answers: [...answers, ended(open, '')], state: LOST, notifications };
    held = next.rest;
    const { type, body } = next.message;
    if (type === 'Z') return { answers, state: body, notifications };
    if (type === 'T') open.columns = readDescription(body);
    else if (type === 'D') open.rows.push(readRow(body));
    else if (type === 'N') open.notices.push(readError(body));
    else if (type === 'A') {
      const [channel = '', payload = ''] = unpacked(body.slice(4)).split('\0');
      notifications.push({ pid: readInt(body, 0), channel, payload });
    } else if (type === 'H') open.copied = [];
    else if (type === 'd') open.copied?.push(unpacked(body));
    else if (type === 'G') {
      const data = message('d', scriptBytes(yield* lines()));
      yield* say(fd, data + message('c', ''));
    } else if (type === 'C' || type === 'E' || type === 'I') {
      const isError = type === 'E';
      const tag = type === 'C' ? unpacked(body.slice(0, -1)) : '';
      answers.push(ended(open, tag, isError ? readError(body) : undefined));
      open = begun();
    }
  }
}

function* receive(
  fd: number,
  begun: string,
): Sys<{ readonly message: Message; readonly rest: string } | undefined> {
  let held = begun;
  for (;;) {
    const taken = takeMessage(held);
    if (taken?.message.type === NO_PROTOCOL) return undefined;
    if (taken) return taken;
    const bytes = yield* sys.attemptExcept(sys.read(fd), 'EINTR');
    if (bytes instanceof SysError || bytes.length === 0) return undefined;
    held += textOfBytes(bytes);
  }
}
