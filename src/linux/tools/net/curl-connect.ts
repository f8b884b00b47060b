/** curl connection setup: name resolution, addresses, timeouts (`lib/connect.c`, `lib/hostip.c`). */
import type { HttpHead } from '../../../api/index.ts';
import { sys, SysError, within, type Sys } from '../../kernel/index.ts';
import type { CookieJar } from './curl-cookies.ts';
import type { Body } from './curl-body.ts';
import type { Context, Options } from '../tool.ts';

/** curl's default for `--connect-timeout`: 300 seconds. */
const CONNECT_LIMIT_US = 300_000_000;

/** A failed transfer: curl's exit code and error message. */
export class CurlFault extends Error {
  readonly code: number;

  constructor(code: number, text: string) {
    super(text);
    this.code = code;
  }
}

export interface Url {
  readonly host: string;
  readonly port: number;
  readonly secure: boolean;
  readonly path: string;
  readonly text: string;
  readonly user?: string;
}

export interface Connection {
  readonly fd: number;
  /** The number that `-v` shows. */
  readonly id: number;
  readonly remote: string;
}

/** The connections of one curl process. */
export interface Pool {
  /** Unused connections, by scheme, host and port. */
  readonly kept: Map<string, Connection>;
  made: number;
}

export interface Transfer {
  readonly pool: Pool;
  /** How many connections this transfer has opened. */
  connects: number;
  readonly tool: Context;
  readonly options: Options;
  readonly silent: boolean;
  readonly verbose: boolean;
  readonly meter: boolean;
  /** True if the response body goes to a file or a pipe instead of the terminal. */
  readonly apart: boolean;
  readonly startUs: number;
  /** When `--max-time` ends the transfer. */
  readonly deadlineUs: number;
  connectUs: number;
  firstByteUs: number;
  head: HttpHead | undefined;
  /** What changes while the body arrives: its length so far, and the `-o` file once it is open. */
  readonly download: { bytes: number; file?: number };
  url: Url;
  redirects: number;
  remote: string;
  /** The request body. Cleared after a redirect that must be followed with GET. */
  body: Body | undefined;
  readonly cookies: CookieJar;
  /** `-C`: the number of bytes already downloaded. */
  resumesAt: number;
}

export const now = function* (): Sys<number> {
  return (yield* sys.clock()).monotonicUs;
};

export function* note(t: Transfer, text: string): Sys<void> {
  if (t.verbose) yield* sys.write(2, text);
}

/** The value of a timeout option, for which 0 means no limit. */
export const limitOf = (options: Options, name: string): number | undefined =>
  Math.round(Number(options.values.get(name)) * 1e6) || undefined;

/** Runs `work` until a deadline. `text` words the timeout, given the transfer's milliseconds. */
export function* until<Result>(
  t: Transfer,
  deadlineUs: number,
  work: Sys<Result>,
  text: (ms: number) => string,
): Sys<Result> {
  if (deadlineUs === Infinity) return yield* work;
  const result = yield* sys.attempt(within(deadlineUs - (yield* now()), work), 'ETIMEDOUT');
  if (!(result instanceof SysError)) return result;
  const nowUs = yield* now();
  if (nowUs < deadlineUs) throw result;
  const message = text(Math.round((nowUs - t.startUs) / 1000));
  yield* note(t, `* ${message}\n`);
  throw new CurlFault(28, message);
}

export const connectTimedOut = (ms: number) => `Connection timed out after ${ms} milliseconds`;

/** When the name lookup, the connection and the TLS handshake must be done. */
export function* connectDeadline(t: Transfer): Sys<number> {
  const limitUs = limitOf(t.options, 'connect-timeout') ?? CONNECT_LIMIT_US;
  return Math.min((yield* now()) + limitUs, t.deadlineUs);
}

const originOf = ({ secure, host, port }: Url) => `${secure} ${host}:${port}`;

/** Takes the kept connection to the URL's server, unless the server has closed it. */
export function* reuse(t: Transfer): Sys<Connection | undefined> {
  const kept = t.pool.kept.get(originOf(t.url));
  if (!kept) return undefined;
  t.pool.kept.delete(originOf(t.url));
  if ((yield* sys.poll([{ fd: kept.fd, read: true }], 0)).length > 0) {
    yield* note(t, `* Connection ${kept.id} seems to be dead\n`);
    yield* close(t, kept);
    return undefined;
  }
  yield* note(t, `* Re-using existing connection #${kept.id} with host ${t.url.host}\n`);
  t.remote = kept.remote;
  return kept;
}

export function* keep(t: Transfer, connection: Connection): Sys<void> {
  t.pool.kept.set(originOf(t.url), connection);
  yield* note(t, `* Connection #${connection.id} to host ${t.url.host} left intact\n`);
}

export function* close(t: Transfer, { fd, id }: Connection): Sys<void> {
  yield* note(t, `* Closing connection ${id}\n`);
  yield* sys.close(fd);
}

/** Returns the IP addresses of the URL's host: from `--resolve`, from the URL itself, or from a name lookup. */
function* addressesOf(t: Transfer, deadlineUs: number): Sys<readonly string[]> {
  const { options } = t;
  const { host, port } = t.url;
  const own = options.all
    .filter(([name]) => name === 'resolve')
    .map(([, value]) => value!.replace(/^\+/, '').split(':'))
    .findLast(([name, at]) => (name === host || name === '*') && at === String(port));
  if (own) return own.slice(2).join(':').split(',');
  if (/^\d+\.\d+\.\d+\.\d+$/.test(host)) return [host];
  if (host === 'localhost' && options.flags.has('6')) return ['::1'];
  // curl resolves the subdomains of localhost itself (RFC 6761).
  const name = /\.localhost\.?$/i.test(host) ? 'localhost' : host.replace(/^\[|\]$/g, '');
  const timedOut = (ms: number) => `Resolving timed out after ${ms} milliseconds`;
  const found = yield* sys.attempt(until(t, deadlineUs, sys.resolve(name), timedOut));
  if (found instanceof SysError) throw new CurlFault(6, `Could not resolve host: ${host}`);
  return found.addresses;
}

export function* connect(t: Transfer, deadlineUs: number): Sys<Connection> {
  const id = t.pool.made++;
  const path = t.options.values.get('unix-socket');
  try {
    const fd = yield* path === undefined ? connectTcp(t, id, deadlineUs) : connectUnix(t, id, path);
    t.connects++;
    t.connectUs = (yield* now()) - t.startUs;
    return { fd, id, remote: t.remote };
  } catch (error) {
    if (error instanceof CurlFault) yield* note(t, `* Closing connection ${id}\n`);
    throw error;
  }
}

function* connectTcp(t: Transfer, id: number, deadlineUs: number): Sys<number> {
  const { host, port } = t.url;
  const addresses = yield* addressesOf(t, deadlineUs);
  let code = 7;
  for (const address of addresses) {
    yield* note(t, `*   Trying ${address.includes(':') ? `[${address}]` : address}:${port}...\n`);
    const left = Math.max(1, deadlineUs - (yield* now()));
    const fd = yield* sys.attempt(sys.connect(address, port, left));
    if (!(fd instanceof SysError)) {
      yield* note(t, `* Connected to ${host} (${address}) port ${port} (#${id})\n`);
      t.remote = address;
      if (!t.options.flags.has('no-keepalive')) {
        const time = Number(t.options.values.get('keepalive-time') ?? 60);
        yield* sys.keepalive(fd, { time, intvl: time });
      }
      return fd;
    }
    const nowUs = yield* now();
    code = fd.errno === 'ETIMEDOUT' ? 28 : 7;
    if (code === 28 && nowUs >= deadlineUs) {
      const text = connectTimedOut(Math.round((nowUs - t.startUs) / 1000));
      yield* note(t, `* ${text}\n`);
      throw new CurlFault(28, text);
    }
    const reason =
      {
        ECONNREFUSED: 'Connection refused',
        EHOSTUNREACH: 'No route to host',
        ENETUNREACH: 'Network is unreachable',
        ETIMEDOUT: 'Connection timed out',
      }[fd.errno as string] ?? fd.errno;
    yield* note(t, `* connect to ${address} port ${port} failed: ${reason}\n`);
  }
  return yield* giveUp(t, code);
}

function* giveUp(t: Transfer, code = 7): Sys<never> {
  const { host, port } = t.url;
  const ms = Math.round(((yield* now()) - t.startUs) / 1000);
  const text = `Failed to connect to ${host} port ${port} after ${ms} ms: Couldn't connect to server`;
  yield* note(t, `* ${text}\n`);
  throw new CurlFault(code, text);
}

/** Connects to the `--unix-socket` path. The URL's host is used only in the HTTP request. */
function* connectUnix(t: Transfer, id: number, path: string): Sys<number> {
  const { host, port } = t.url;
  yield* note(t, `*   Trying ${path}:0...\n`);
  const fd = yield* sys.attempt(sys.connectUnix(path));
  if (fd instanceof SysError) return yield* giveUp(t);
  yield* note(t, `* Connected to ${host} (${path}) port ${port} (#${id})\n`);
  return fd;
}
