/** One request to a server behind a web server, and its answer; all built-in proxies use it. */
import { HttpReader, parseHead } from '../../api/index.ts';
import {
  concatBytes,
  encodeUtf8,
  decodeUtf8,
  english,
  NO_BYTES,
  SECOND_US,
} from '../../lib/base/index.ts';
import { SysError, sys, type Errno, type Sys } from '../../linux/kernel/index.ts';
import type { Memory } from './coroutine.ts';
import { readFastcgi } from './nginx/fastcgi.ts';
import { secureUpstream } from './nginx/secure-upstream.ts';
import type { Peer, Proxy } from './nginx/settings.ts';

/** How to speak with it, and how long to wait. */
export type Exchange = Pick<Proxy, 'protocol' | 'tls' | 'connectTimeoutUs' | 'readTimeoutUs'>;

/** Where a proxy keeps its unused connections, how many, and for how long. */
export interface Pool {
  readonly memory: Memory;
  readonly name: string;
  readonly size: number;
  readonly idleUs: number;
}

export interface Answered {
  readonly status: number;
  /** "HTTP/1.1 200 OK" */
  readonly first: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Names as the upstream wrote them. */
  readonly lines: readonly string[];
  readonly body: Uint8Array;
  /** The text of FastCGI's error stream, which the web server logs. */
  readonly stderr?: string;
  /** Why the body is incomplete, in the words of nginx's error log. */
  readonly cut?: string;
}

const CONNECT_ERRORS: Readonly<Partial<Record<Errno, string>>> = {
  ECONNREFUSED: 'connect() failed (111: Connection refused) while connecting to upstream',
  EHOSTUNREACH: 'connect() failed (113: No route to host) while connecting to upstream',
  ENETUNREACH: 'connect() failed (101: Network is unreachable) while connecting to upstream',
  ETIMEDOUT: 'upstream timed out (110: Connection timed out) while connecting to upstream',
};

export class UpstreamFault extends Error {
  readonly status: number;
  /** Of a connection that could not be made. */
  readonly errno: Errno | undefined;
  /** A kept connection turned out to be closed, so a new one may work. */
  isStale = false;

  constructor(message: string, status: number, errno?: Errno) {
    super(message);
    this.status = status;
    this.errno = errno;
  }
}

/** Sends it and waits for the whole answer; throws an `UpstreamFault`. */
export function* ask(
  { address, port }: Pick<Peer, 'address' | 'port'>,
  proxy: Exchange,
  bytes: Uint8Array,
  isHead: boolean,
  tlsName: string | undefined,
  pool?: Pool,
): Sys<Answered> {
  const peer = `${address}:${port}`;
  const kept = pool && take(pool, peer);
  const fd =
    kept ?? (yield* sys.attemptExcept(sys.connect(address, port, proxy.connectTimeoutUs), 'EINTR'));
  if (fd instanceof SysError) {
    const text = CONNECT_ERRORS[fd.errno] ?? `connect() failed (${fd.errno})`;
    throw new UpstreamFault(text, fd.errno === 'ETIMEDOUT' ? 504 : 502, fd.errno);
  }
  let isReusable = false;
  try {
    if (tlsName !== undefined && kept === undefined) {
      const why = yield* secureUpstream(fd, proxy.tls, tlsName, proxy.connectTimeoutUs);
      if (why !== undefined) throw new UpstreamFault(why, why.includes('timed out') ? 504 : 502);
    }
    yield* sys.write(fd, bytes);
    if (proxy.protocol === 'fastcgi') return yield* readScript(fd, proxy.readTimeoutUs);
    const reader = new HttpReader(isHead ? 'no body' : 'answer');
    const answer = yield* readAnswer(fd, proxy.readTimeoutUs, reader);
    isReusable = reader.leavesOpen;
    return answer;
  } catch (error) {
    const fault = faultOf(error);
    fault.isStale = kept !== undefined && fault.status === 502;
    throw fault;
  } finally {
    yield* pool && isReusable ? keep(pool, peer, fd) : sys.close(fd);
  }
}
export const READING = 'while reading response header from upstream';
const TIMED_OUT = `upstream timed out (110: Connection timed out) ${READING}`;
const CLOSED = `upstream prematurely closed connection ${READING}`;

/** Throws what isn't the upstream's fault. */
function faultOf(error: unknown): UpstreamFault {
  if (error instanceof UpstreamFault) return error;
  if (!(error instanceof SysError) || error.errno === 'EINTR') throw error;
  const why =
    error.errno === 'ETIMEDOUT' ? '110: Connection timed out' : '104: Connection reset by peer';
  return new UpstreamFault(`recv() failed (${why}) ${READING}`, 502);
}

/** Takes the connection that was used last. */
function take({ memory, name }: Pool, peer: string): number | undefined {
  const found = memory.idle?.findLast((each) => each.pool === name && each.peer === peer);
  if (found) memory.idle = memory.idle!.filter((each) => each !== found);
  return found?.fd;
}

/** A full pool closes its oldest connection. */
function* keep({ memory, name, size, idleUs }: Pool, peer: string, fd: number): Sys<void> {
  const untilUs = (yield* sys.clock()).monotonicUs + idleUs;
  const idle = [...(memory.idle ?? []), Object.freeze({ fd, pool: name, peer, untilUs })];
  const own = idle.filter(({ pool }) => pool === name);
  const oldest = own.length > size ? own[0] : undefined;
  memory.idle = idle.filter((each) => each !== oldest);
  if (oldest) yield* sys.close(oldest.fd);
}

function* isReadable(fd: number, timeoutUs: number): Sys<boolean> {
  const limit = timeoutUs === Infinity ? undefined : timeoutUs;
  return (yield* sys.poll([{ fd, read: true }], limit)).length > 0;
}

function* more(fd: number, timeoutUs: number): Sys<Uint8Array> {
  if (!(yield* isReadable(fd, timeoutUs))) throw new UpstreamFault(TIMED_OUT, 504);
  return yield* sys.read(fd);
}

/** A pause in a body from which on a client would see that nothing is streamed. */
const PAUSE_US = SECOND_US / 2;

function* moreBody(fd: number, timeoutUs: number): Sys<Uint8Array> {
  if (timeoutUs <= PAUSE_US) return yield* more(fd, timeoutUs);
  if (yield* isReadable(fd, PAUSE_US)) return yield* sys.read(fd);
  yield* sys.notice(
    'proxy',
    english`A response is passed on only when it has ended. A real proxy can stream it.`,
  );
  return yield* more(fd, timeoutUs - PAUSE_US);
}

/** The body to pass on, and the header that delimits it. A client can tell if it is incomplete. */
export function framed({ headers, body, cut }: Answered): { line: string; body: Uint8Array } {
  const length = cut === undefined ? body.length : headers['content-length'];
  if (length !== undefined) return { line: `Content-Length: ${length}`, body };
  const chunk = [encodeUtf8(`${body.length.toString(16)}\r\n`), body, encodeUtf8('\r\n')];
  return { line: 'Transfer-Encoding: chunked', body: body.length > 0 ? concatBytes(chunk) : body };
}

const linesOf = (text: string) =>
  text
    .split(/\r?\n/)
    .slice(1)
    .filter((line) => line !== '');

function* readAnswer(fd: number, timeoutUs: number, reader: HttpReader): Sys<Answered> {
  const parts: Uint8Array[] = [];
  let cut: string | undefined;
  try {
    while (!reader.done) {
      const bytes = yield* (reader.head ? moreBody : more)(fd, timeoutUs);
      parts.push(bytes.length === 0 ? reader.end() : reader.feed(bytes));
      if (bytes.length === 0 && !reader.done) throw new UpstreamFault(CLOSED, 502);
    }
  } catch (error) {
    if (!reader.head) throw error;
    cut = faultOf(error).message.replace(READING, 'while reading upstream');
  }
  const { text, status } = reader.head!;
  const answer = { ...parseHead(text), status, lines: linesOf(text), body: concatBytes(parts) };
  return cut === undefined ? answer : { ...answer, cut };
}

/** A script writes headers, an empty line and the page; its status is a header, too. */
function* readScript(fd: number, timeoutUs: number): Sys<Answered> {
  let all: Uint8Array = NO_BYTES;
  for (;;) {
    const bytes = yield* more(fd, timeoutUs);
    all = concatBytes([all, bytes]);
    const answer = readFastcgi(all);
    if (!answer) {
      const version = `upstream sent unsupported FastCGI protocol version: ${all[0]}`;
      throw new UpstreamFault(`${version} ${READING}`, 502);
    }
    if (!answer.isWhole && bytes.length > 0) continue;
    const { output } = answer;
    const text = decodeUtf8(output);
    const end = /\r?\n\r?\n/.exec(text);
    if (!end) throw new UpstreamFault(CLOSED, 502);
    const head = text.slice(0, end.index);
    const { headers } = parseHead(`\n${head}`);
    const said = headers['status'] ?? (headers['location'] === undefined ? '200 OK' : '302 Found');
    return {
      headers,
      ...(answer.errors !== '' && { stderr: answer.errors }),
      status: Number.parseInt(said, 10),
      first: `HTTP/1.1 ${said}`,
      lines: head.split(/\r?\n/).filter((line) => !/^status:/i.test(line)),
      body: output.subarray(encodeUtf8(text.slice(0, end.index + end[0].length)).length),
    };
  }
}
