/**
 * How drivers log in to MongoDB: both sides prove that they know the password, which does not go over the line
 * (RFC 5802).
 */
import { hmac } from '@noble/hashes/hmac.js';
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { encodeUtf8, toBase64, toHex } from '../../../lib/base/index.ts';

/** The least that drivers accept. */
const ROUNDS = 4096;

/** What the server remembers between the two questions. */
export interface Begun {
  readonly user: string;
  readonly method: string;
  readonly salt: string;
  /** The first message of the client without its head, and the answer. */
  readonly said: string;
  readonly nonce: string;
}

const fieldOf = (text: string, name: string) =>
  text
    .split(',')
    .find((part) => part.startsWith(`${name}=`))
    ?.slice(2);

export function begin(
  message: string,
  method: string,
  noise: string,
): { readonly begun: Begun; readonly reply: string } {
  const bare = message.replace(/^[^,]*,[^,]*,/, '');
  const user = (fieldOf(bare, 'n') ?? '').replace(/=2C/g, ',').replace(/=3D/g, '=');
  const nonce = (fieldOf(bare, 'r') ?? '') + noise;
  const salt = noise.slice(0, 16);
  const reply = `r=${nonce},s=${toBase64(encodeUtf8(salt))},i=${ROUNDS}`;
  return { begun: { user, method, salt, said: `${bare},${reply}`, nonce }, reply };
}

/** The server's own proof; undefined if that of the client is wrong. */
export function finish(begun: Begun, message: string, password: string): string | undefined {
  const isOld = begun.method === 'SCRAM-SHA-1';
  const hash = isOld ? sha1 : sha256;
  const secret = isOld
    ? toHex(md5(encodeUtf8(`${begun.user}:mongo:${password}`)))
    : password.normalize('NFKC');
  const key = pbkdf2(hash, encodeUtf8(secret), encodeUtf8(begun.salt), {
    c: ROUNDS,
    dkLen: hash.outputLen,
  });
  const clientKey = hmac(hash, key, encodeUtf8('Client Key'));
  const all = encodeUtf8(`${begun.said},${message.replace(/,p=[^,]*$/, '')}`);
  const signature = hmac(hash, hash(clientKey), all);
  const proof = clientKey.map((byte, i) => byte ^ signature[i]!);
  if (fieldOf(message, 'r') !== begun.nonce || fieldOf(message, 'p') !== toBase64(proof))
    return undefined;
  return `v=${toBase64(hmac(hash, hmac(hash, key, encodeUtf8('Server Key')), all))}`;
}
