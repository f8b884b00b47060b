/** The name of a request, from its first bytes. It leaves out arguments, which may be secret. */
import type { CallRecord } from '../../../api/index.ts';

export type CallName = Pick<CallRecord, 'label' | 'kind'>;

const SETUP: CallName = { label: undefined, kind: 'setup' };
const UNKNOWN: CallName = { label: undefined, kind: 'unknown' };
const HEAD_BYTES = 96;

const HTTP = /^([A-Z]{3,7}) (?:https?:\/\/[^/\s]*)?(\/[!-"$->@-~]{0,60})/;
const REDIS = /^\*\d+\r\n\$\d+\r\n([A-Za-z.]{1,20})\r\n/;
const REDIS_SETUP = /^(AUTH|CLIENT|HELLO|SELECT|COMMAND|QUIT)$/;
const REDIS_BLOCKING = /^(B[LRZ]M?(POP(LPUSH|MIN|MAX)?|MOVE)|WAIT|XREAD(GROUP)?)$/;
/** The first word of a statement, in PostgreSQL's Query and Parse messages and in MySQL's commands. */
const POSTGRES = /^(?:Q\0[^]{3}|P\0[^]{3}[^\0]*\0)\s*([A-Za-z]{2,12})/;
const MYSQL = /^[^]{3}\0(?:\x03(?:\0\x01)?|\x16)\s*([A-Za-z]{2,12})/;
const PREPARED = /^(B\0\0|[^]{3}\0\x17)/;
const MONGO = /^[^]{12}\xdd\x07\0\0[^]{10}([A-Za-z]{2,20})\0/;
const MONGO_SETUP = /^(hello|isMaster|ismaster|sasl\w+|endSessions)$/;
const FASTCGI = /^\x01\x01[^]{2}\0\x08/;
/** A TLS handshake, PostgreSQL's startup, password and goodbye, and MySQL's login and goodbye. */
const OPENING =
  /^([\x14\x16]\x03|\0\0[^]{2}(\0\x03|\x04\xd2)|[pX]\0\0|[^]{2}\0[\x01\x03]|\x01\0\0\0\x01$)/;

const request = (label: string): CallName => ({ label, kind: 'request' });

export function nameOfCall(data: Uint8Array): CallName {
  const head = String.fromCharCode.apply(null, data.subarray(0, HEAD_BYTES) as unknown as number[]);
  const http = HTTP.exec(head);
  if (http) return request(`${http[1]!} ${http[2]!}`);
  const command = REDIS.exec(head)?.[1]!.toUpperCase();
  if (command !== undefined) {
    if (REDIS_SETUP.test(command)) return SETUP;
    return { label: command, kind: REDIS_BLOCKING.test(command) ? 'blocking' : 'request' };
  }
  const statement = (POSTGRES.exec(head) ?? MYSQL.exec(head))?.[1];
  if (statement !== undefined) return request(statement.toUpperCase());
  const operation = MONGO.exec(head)?.[1];
  if (operation !== undefined) return MONGO_SETUP.test(operation) ? SETUP : request(operation);
  if (PREPARED.test(head)) return request('EXECUTE');
  if (FASTCGI.test(head)) return request('FastCGI');
  return OPENING.test(head) ? SETUP : UNKNOWN;
}

const HTTP_PREFIX = Array.from('HTTP/1.', (letter) => letter.charCodeAt(0));
const ZERO = '0'.charCodeAt(0);

/** The status of an HTTP response that starts with these bytes. */
export function statusOf(data: Uint8Array): number | undefined {
  if (data.length < 12 || !HTTP_PREFIX.every((byte, index) => data[index] === byte)) return;
  return data[9]! * 100 + data[10]! * 10 + data[11]! - 111 * ZERO;
}
