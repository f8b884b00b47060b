/** Tests of the headers and framing that dockerd's HTTP server adds to a response. */
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../../lib/base/index.ts';
import { WaitQueue } from '../../../linux/kernel/index.ts';
import { Connection, type ConnectionHost, type Wire } from './connection.ts';

const DATE = 'Date: Tue, 05 Mar 2024 06:07:08 GMT';
const HOST = {
  runtime: { setTimer: () => undefined },
  clock: { now: () => Date.UTC(2024, 2, 5, 6, 7, 8) * 1000 },
  engineVersion: '20.10.24',
  handle: () => undefined,
  forget: () => undefined,
} as unknown as ConnectionHost;

/** Answers one request, and returns the lines after the status line. */
function respond(request: string, status: number, body: string, headers = {}): string[] {
  const input = [encodeUtf8(`${request}\r\nHost: docker\r\n\r\n`)];
  let output = '';
  const wire: Wire = {
    waitQueue: new WaitQueue(),
    read: () => input.shift(),
    write(data) {
      output += decodeUtf8(data);
      return data.length;
    },
    shutdown: () => undefined,
    close: () => undefined,
  };
  const connection = new Connection(HOST, wire, undefined);
  connection.wake('go');
  connection.head({ status, headers, hijacked: false });
  connection.data(encodeUtf8(body));
  connection.end();
  connection.wake('go');
  return output.split('\r\n').slice(1);
}

const GET = 'GET /_ping HTTP/1.1';

test.each([
  [GET, 200, 'OK', [DATE, 'Content-Length: 2', '', 'OK']],
  [GET, 204, '', [DATE, '', '']],
  [GET, 304, '', [DATE, '', '']],
  ['HEAD /_ping HTTP/1.1', 200, 'OK', [DATE, 'Content-Length: 2', '', '']],
  ['GET /_ping HTTP/1.0', 200, 'OK', [DATE, 'Content-Length: 2', 'Connection: close', '', 'OK']],
])('the response to %s with status %d', (request, status, body, lines) => {
  expect(respond(request, status, body)).toEqual(lines);
});

test("a handler's length isn't repeated, and the default type comes last", () => {
  const type = 'text/plain; charset=utf-8';
  const lines = respond(GET, 200, 'OK', { 'Content-Type': type, 'Content-Length': '2' });
  expect(lines).toEqual(['Content-Length: 2', DATE, `Content-Type: ${type}`, '', 'OK']);
});

test('a body of more than 2048 bytes is chunked', () => {
  const body = 'x'.repeat(2049);
  const chunked = [DATE, 'Transfer-Encoding: chunked', '', '801', body, '0', '', ''];
  expect(respond(GET, 200, body)).toEqual(chunked);
  expect(respond(GET, 200, body.slice(1))).toContain('Content-Length: 2048');
});
