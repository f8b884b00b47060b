/**
 * How a client of MySQL says who it is. The password does not go over the line: both sides mix it with a text
 * that the server made up.
 *
 * Knowingly different: of caching_sha2_password there is only the short way, as if the server had seen the
 * password before; TLS is not offered.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { concatBytes, encodeUtf8 } from '../../../lib/base/index.ts';
import { packed, textOfBytes, bytesOfText, unpacked } from '../socket-server.ts';
import { Fields, int, packet, string } from './packets.ts';

export type Method = 'caching_sha2_password' | 'mysql_native_password';

const WITH_DATABASE = 8;
const PROTOCOL_41 = 512;
const TRANSACTIONS = 8192;
const SECURE = 32_768;
const SEVERAL_RESULTS = 131_072;
const NAMED_METHOD = 524_288;
const ATTRIBUTES = 2 ** 20;
const COUNTED_SECRET = 2 ** 21;
const CAPABILITIES =
  1 + 2 + 4 + WITH_DATABASE + PROTOCOL_41 + TRANSACTIONS + SECURE + SEVERAL_RESULTS + NAMED_METHOD +
  ATTRIBUTES + COUNTED_SECRET; // prettier-ignore
const UTF8 = 45;
const IS_READY = 2;
const NOISE = 20;

export function greeting(version: string, thread: number, noise: string, method: Method): string {
  const capabilities = int(CAPABILITIES, 4);
  return packet(
    `\x0a${version}\0${int(thread, 4)}${noise.slice(0, 8)}\0${capabilities.slice(0, 2)}` +
      `${int(UTF8, 1)}${int(IS_READY, 2)}${capabilities.slice(2)}${int(NOISE + 1, 1)}` +
      `${'\0'.repeat(10)}${noise.slice(8)}\0${method}\0`,
  );
}

export interface Greeting {
  readonly version: string;
  readonly noise: string;
  readonly method: Method;
}

export function readGreeting(body: string): Greeting {
  const fields = new Fields(body, 1);
  const version = fields.text();
  fields.int(4);
  const first = fields.bytes(8);
  fields.bytes(19);
  return { version, noise: first + fields.text(), method: fields.text() as Method };
}

/** What proves a password; nothing for none. */
export function secretOf(password: string, noise: string, method: Method): string {
  if (password === '') return '';
  const own = encodeUtf8(password);
  const seed = bytesOfText(noise);
  const hash = method === 'mysql_native_password' ? sha1 : sha256;
  const once = hash(own);
  const twice = hash(hash(own));
  const mixed =
    method === 'mysql_native_password'
      ? hash(concatBytes([seed, twice]))
      : hash(concatBytes([twice, seed]));
  return textOfBytes(once.map((byte, i) => byte ^ mixed[i]!));
}

export interface Login {
  readonly user: string;
  readonly secret: string;
  readonly database: string;
  readonly method: Method;
}

export const login = ({ user, secret, database, method }: Login): string =>
  packet(
    `${int(CAPABILITIES - ATTRIBUTES - (database === '' ? WITH_DATABASE : 0), 4)}${int(2 ** 24, 4)}` +
      `${int(UTF8, 1)}${'\0'.repeat(23)}${packed(user)}\0${string(secret)}` +
      `${database === '' ? '' : `${packed(database)}\0`}${method}\0`,
    1,
  );

export function readLogin(body: string): Login {
  const fields = new Fields(body);
  const capabilities = fields.int(4);
  const has = (flag: number) => Math.floor(capabilities / flag) % 2 === 1;
  fields.bytes(28);
  const user = unpacked(fields.text());
  const secret = has(COUNTED_SECRET)
    ? (fields.string() ?? '')
    : has(SECURE)
      ? fields.bytes(fields.int(1))
      : fields.text();
  const database = has(WITH_DATABASE) ? unpacked(fields.text()) : '';
  const method = has(NAMED_METHOD) ? fields.text() : '';
  return { user, secret, database, method: (method || 'mysql_native_password') as Method };
}

/** Asks the client to prove itself in another way. */
export const switchTo = (method: Method, noise: string) => packet(`\xfe${method}\0${noise}\0`);
/** The proof of caching_sha2_password was enough. */
export const ENOUGH = packet('\x01\x03');
