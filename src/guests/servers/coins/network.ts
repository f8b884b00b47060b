/** How the programs of DockerCoins reach each other. */
import { HttpReader } from '../../../api/index.ts';
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { dial } from '../dial.ts';

/** Undefined where nobody has the name, or does not answer. */
export function* connectByName(name: string, port: number): Sys<number | undefined> {
  const fd = yield* sys.attemptExcept(dial(name, port), 'EINTR');
  return fd instanceof SysError ? undefined : fd;
}

/** The body of the answer; undefined where there is none. */
export function* request(
  host: string,
  line: string,
  body: Uint8Array,
): Sys<Uint8Array | undefined> {
  const fd = yield* connectByName(host, 80);
  if (fd === undefined) return undefined;
  const head =
    `${line} HTTP/1.1\r\nHost: ${host}\r\nUser-Agent: python-requests/2.24.0\r\n` +
    `Accept-Encoding: gzip, deflate\r\nAccept: */*\r\nConnection: keep-alive\r\n` +
    (body.length === 0
      ? '\r\n'
      : `Content-Type: application/octet-stream\r\nContent-Length: ${body.length}\r\n\r\n`);
  const answer = yield* sys.attemptExcept(function* () {
    yield* sys.write(fd, concatBytes([encodeUtf8(head), body]));
    const reader = new HttpReader('answer');
    const parts: Uint8Array[] = [];
    while (!reader.done) {
      const bytes = yield* sys.read(fd);
      if (bytes.length === 0) break;
      parts.push(reader.feed(bytes));
    }
    yield* sys.close(fd);
    return reader.head ? concatBytes(parts) : undefined;
  }, 'EINTR');
  return answer instanceof SysError ? undefined : answer;
}
