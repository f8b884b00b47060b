/** The client's own `http.Get`, used for a build context given as a URL (docker/cli: getWithStatusError). */
import { concatBytes, decodeUtf8, wordTable } from '../../../lib/base/index.ts';
import { sys, type Sys } from '../../../linux/kernel/index.ts';
import { CliError } from '../errors.ts';
import { DialError, dialTcp } from './through.ts';

export interface Fetched {
  readonly body: Uint8Array;
  /**
   * Number of body bytes that fit into the first 4 KiB read, after the response headers. The download's progress
   * bar shows this as its first value.
   */
  readonly firstBytes: number;
}

const BUFFER_BYTES = 4096;
const DIAL_LIMIT_US = 30_000_000;
const WORDS: Readonly<Record<string, string>> = wordTable({
  ECONNREFUSED: 'connection refused',
  ETIMEDOUT: 'connection timed out',
});
const REDIRECTS_MAX = 10;

/** Downloads a URL, following redirects. On failure, throws a CliError with Go's error message. */
export function* fetchUrl(url: string, redirects = 0): Sys<Fetched> {
  const [, scheme, host = '', path = ''] = /^(https?):\/\/([^/?#]*)([^#]*)/.exec(url) ?? [];
  const refuse = (reason: string) => new CliError(`Get "${url}": ${reason}`);
  if (host === '') throw refuse('http: no Host in request URL');
  if (redirects > REDIRECTS_MAX) throw refuse('stopped after 10 redirects');
  const [name = host, port = scheme === 'https' ? '443' : '80'] = host.split(':');
  let fd: number;
  try {
    fd = yield* dialTcp(name, Number(port), DIAL_LIMIT_US);
  } catch (error) {
    if (error instanceof DialError)
      throw refuse(error.message.replace(/E[A-Z]+$/, (errno) => WORDS[errno] ?? errno));
    throw error;
  }
  const target = path.startsWith('/') ? path : `/${path}`;
  const lines = [`GET ${target} HTTP/1.1`, `Host: ${host}`, 'User-Agent: Go-http-client/1.1'];
  yield* sys.write(fd, `${lines.join('\r\n')}\r\nConnection: close\r\n\r\n`);
  const bytes = yield* sys.readAll(fd);
  yield* sys.close(fd);
  if (scheme === 'https') throw refuse('http: server gave HTTP response to HTTPS client');
  const text = decodeUtf8(bytes.subarray(0, BUFFER_BYTES));
  const head = text.slice(0, text.indexOf('\r\n\r\n'));
  const [, status = '', words = ''] = /^HTTP\/1\.\d (\d{3}) ?(.*)/.exec(head) ?? [];
  if (status === '') throw refuse('EOF');
  const field = (key: string) => new RegExp(`^${key}: *(.*)$`, 'im').exec(head)?.[1]?.trim();
  const location = field('location');
  if (status.startsWith('3') && location !== undefined) {
    const next = /^https?:/.test(location) ? location : `${scheme}://${host}${location}`;
    return yield* fetchUrl(next, redirects + 1);
  }
  const rest = bytes.slice(head.length + 4);
  const body = /chunked/i.test(field('transfer-encoding') ?? '') ? unchunked(rest) : rest;
  if (Number(status) >= 400) {
    const what = `failed to GET ${url} with status ${status} ${words}`;
    throw new CliError(`${what}: ${decodeUtf8(body).trim()}`);
  }
  return { body, firstBytes: Math.min(body.length, BUFFER_BYTES - head.length - 4) };
}

function unchunked(bytes: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  for (let at = 0; at < bytes.length;) {
    const end = bytes.indexOf(10, at);
    const size = end < 0 ? 0 : parseInt(decodeUtf8(bytes.subarray(at, end)), 16);
    if (!(size > 0)) break;
    parts.push(bytes.subarray(end + 1, end + 1 + size));
    at = end + 1 + size + 2;
  }
  return concatBytes(parts);
}
