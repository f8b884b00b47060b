/** Tests of the bytes that an Engine API request puts on a connection. */
import { expect, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { HttpFile } from './http-file.ts';
import type { OpenFile } from './open-file.ts';
import type { Process } from './process.ts';

function sentLines(method: string, body: string, headers = {}, isStream = false): string[] {
  let sent = '';
  const socket: Partial<OpenFile> = {
    read: () => undefined,
    write(data) {
      sent += decodeUtf8(data);
      return data.length;
    },
  };
  const request = { method, path: '/a', headers, body: encodeUtf8(body) };
  new HttpFile(socket as OpenFile, request, isStream).advance({} as Process);
  return sent.split('\r\n');
}

test.each([
  ['GET', '', []],
  ['DELETE', '', []],
  ['DELETE', 'ä', ['Content-Length: 2']],
  ['POST', '', ['Content-Length: 0']],
  ['PUT', '', ['Content-Length: 0']],
  ['PUT', 'tar', ['Content-Length: 3']],
])('%s with the body %j adds %j', (method, body, added) => {
  expect(sentLines(method, body)).toEqual([
    `${method} /a HTTP/1.1`,
    'Host: docker',
    ...added,
    '',
    body,
  ]);
});

test("a stream asks for an upgrade, and the caller's headers replace the defaults", () => {
  const headersOf = (own: object) => sentLines('GET', '', own, true).slice(1, -2);
  expect(headersOf({})).toEqual(['Host: docker', 'Connection: Upgrade', 'Upgrade: tcp']);
  const own = { host: 'node1', upgrade: 'h2c', 'user-agent': 'go' };
  expect(headersOf(own)).toEqual(['Host: node1', 'Upgrade: h2c', 'User-Agent: go']);
});
