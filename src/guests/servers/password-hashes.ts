/** Passwords as `htpasswd` and `openssl passwd` write them into a file for a web server. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { concatBytes, encodeUtf8, toBase64 } from '../../lib/base/index.ts';
import { bcrypt } from './bcrypt.ts';

const DIGITS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** The order in which the hash's bytes are written, three at a time. */
const ORDER = [0, 6, 12, 1, 7, 13, 2, 8, 14, 3, 9, 15, 4, 10, 5];
const ROUNDS = 1000;

/** Poul-Henning Kamp's MD5 password hash; Apache's has another `mark`. */
function md5Password(password: string, salt: string, mark: '$apr1$' | '$1$'): string {
  const own = encodeUtf8(password);
  const seed = encodeUtf8(salt.slice(0, 8));
  const inner = md5(concatBytes([own, seed, own]));
  const parts = [own, encodeUtf8(mark), seed];
  for (let left = own.length; left > 0; left -= 16)
    parts.push(inner.subarray(0, Math.min(16, left)));
  for (let bits = own.length; bits > 0; bits >>= 1)
    parts.push((bits & 1) === 1 ? Uint8Array.of(0) : own.subarray(0, 1));
  let hash = md5(concatBytes(parts));
  for (let round = 0; round < ROUNDS; round++) {
    const isOdd = round % 2 === 1;
    hash = md5(
      concatBytes([
        isOdd ? own : hash,
        ...(round % 3 === 0 ? [] : [seed]),
        ...(round % 7 === 0 ? [] : [own]),
        isOdd ? hash : own,
      ]),
    );
  }
  const digits = (value: number, count: number) =>
    Array.from({ length: count }, (_x, i) => DIGITS[(value >> (6 * i)) & 63]).join('');
  let text = '';
  for (let i = 0; i < ORDER.length; i += 3) {
    const [a, b, c] = ORDER.slice(i, i + 3).map((at) => hash[at]!);
    text += digits((a! << 16) | (b! << 8) | c!, 4);
  }
  return `${mark}${salt.slice(0, 8)}$${text}${digits(hash[11]!, 2)}`;
}

/** Undefined for hashes that are not simulated. */
export function passwordFits(password: string, hash: string): boolean | undefined {
  if (hash.startsWith('{PLAIN}')) return hash.slice(7) === password;
  if (hash.startsWith('{SHA}')) return hash.slice(5) === toBase64(sha1(encodeUtf8(password)));
  if (hash.startsWith('$2')) {
    const own = bcrypt(password, hash);
    return own === undefined ? undefined : own === hash;
  }
  const [, mark, salt = ''] = /^(\$apr1\$|\$1\$)([^$]*)\$/.exec(hash) ?? [];
  if (mark === undefined) return undefined;
  return md5Password(password, salt, mark as '$1$') === hash;
}

/** As `htpasswd` writes it; `salt` is eight bytes of chance. */
export function hashedPassword(
  password: string,
  kind: 'apr1' | 'sha1' | 'plain',
  salt: Uint8Array,
): string {
  if (kind === 'plain') return password;
  if (kind === 'sha1') return `{SHA}${toBase64(sha1(encodeUtf8(password)))}`;
  const letters = Array.from(salt, (byte) => DIGITS[byte & 63]).join('');
  return md5Password(password, letters, '$apr1$');
}
