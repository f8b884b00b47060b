/** The client's side of a connection to MySQL, for its programs and for those of images. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { ERRNO_NUMBERS } from '../../interpreter/errno-numbers.ts';
import { dial } from '../dial.ts';
import { packed, say, textOfBytes } from '../socket-server.ts';
import { errorLine } from './print.ts';
import { login, readGreeting, secretOf, type Method } from './login.ts';
import { packet, takePacket, type Packet } from './packets.ts';
import { QUERY, takeReply, type Reply } from './protocol.ts';

export interface Target {
  readonly user: string;
  readonly password: string;
  readonly host: string;
  readonly port: number;
  /** The Unix socket to use instead of the host and port. */
  readonly socket?: string | undefined;
}

export const SOCKET = '/var/run/mysqld/mysqld.sock';

/** To MySQL's client library, `localhost` means the Unix socket. */
export const socketFor = (host: string) => (host === 'localhost' ? SOCKET : undefined);

/** Returns a connection, or the client's error message. */
export function* open(target: Target, database: string): Sys<number | string> {
  const { host, port, socket, user, password } = target;
  const fd = yield* sys.attemptExcept(
    socket === undefined ? dial(host, port) : sys.connectUnix(socket),
    'EINTR',
  );
  if (fd instanceof SysError) {
    if (fd.errno === 'ENOTFOUND' || fd.errno === 'EAI_AGAIN')
      return `ERROR 2005 (HY000): Unknown MySQL server host '${host}' (-2)`;
    const number = ERRNO_NUMBERS[fd.errno];
    return socket === undefined
      ? `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${number})`
      : `ERROR 2002 (HY000): Can't connect to local MySQL server through socket '${socket}' (${number})`;
  }
  const first = yield* packetFrom(fd);
  if (!first) return LOST;
  const { noise, method } = readGreeting(first.body);
  yield* say(fd, login({ user, secret: secretOf(password, noise, method), database, method }));
  return yield* admitted(fd, password, first.rest);
}

/** Answers what the server asks until it is content, or not. */
function* admitted(fd: number, password: string, begun: string): Sys<number | string> {
  for (let held = begun; ;) {
    const next = yield* packetFrom(fd, held);
    if (!next) return LOST;
    const { body, sequence } = next;
    held = next.rest;
    if (body.startsWith('\x01')) continue;
    if (!body.startsWith('\xfe')) {
      const reply = takeReply(packet(body))!;
      return reply.kind === 'error' ? errorLine(reply) : fd;
    }
    const [method = '', noise = ''] = body.slice(1).split('\0');
    yield* say(fd, packet(secretOf(password, noise, method as Method), sequence + 1));
  }
}

function* packetFrom(fd: number, begun = ''): Sys<Packet | undefined> {
  let held = begun;
  for (;;) {
    const taken = takePacket(held);
    if (taken) return taken;
    const bytes = yield* heard(fd);
    if (bytes === '') return undefined;
    held += bytes;
  }
}

const LOST =
  "ERROR 2013 (HY000): Lost connection to MySQL server at 'reading initial communication packet'";

/** Empty when the other side is gone. */
function* heard(fd: number): Sys<string> {
  const bytes = yield* sys.attemptExcept(sys.read(fd), 'EINTR');
  return bytes instanceof SysError ? '' : textOfBytes(bytes);
}

export function* receive(fd: number): Sys<Reply> {
  let held = '';
  for (;;) {
    const reply = takeReply(held);
    if (reply) return reply;
    const bytes = yield* heard(fd);
    if (bytes === '') {
      const text = 'Lost connection to MySQL server during query';
      return { kind: 'error', code: 2013, state: 'HY000', text };
    }
    held += bytes;
  }
}

export function* run(fd: number, statement: string): Sys<Reply> {
  yield* say(fd, packet(QUERY + packed(statement)));
  return yield* receive(fd);
}
