import { expect, test } from 'vitest';
import { nameOfCall } from './call-labels.ts';

const nameOf = (text: string) => nameOfCall(Uint8Array.from(text, (each) => each.charCodeAt(0)));

test.each([
  ['GET /orders?token=secret HTTP/1.1\r\n', 'GET /orders', 'request'],
  ['*3\r\n$3\r\nset\r\n$3\r\nkey\r\n', 'SET', 'request'],
  ['*3\r\n$5\r\nBLPOP\r\n$4\r\njobs\r\n', 'BLPOP', 'blocking'],
  ['*2\r\n$4\r\nAUTH\r\n$6\r\nsecret\r\n', undefined, 'setup'],
  ['Q\0\0\0\x0e\n select 1\0', 'SELECT', 'request'],
  ['P\0\0\0\x20name\0INSERT INTO t', 'INSERT', 'request'],
  ['\0\0\0\x50\0\x03\0\0user\0postgres', undefined, 'setup'],
  ['\x09\0\0\0\x03UPDATE t', 'UPDATE', 'request'],
  ['\x16\x03\x01\x02\0', undefined, 'setup'],
  ['hello\n', undefined, 'unknown'],
])('%j is %s, a call of the kind %s', (text, label, kind) => {
  expect(nameOf(text)).toEqual({ label, kind });
});
