/**
 * Password hashes for /etc/shadow: salted SHA-512-crypt. Models Drepper's "Unix crypt using SHA-256 and
 * SHA-512". Debian defaults to yescrypt and BusyBox to DES, but both can read this format.
 */
import { sha512 } from '@noble/hashes/sha2.js';
import { concatBytes, encodeUtf8 } from '../../../../lib/base/index.ts';
import { sys, type Sys } from '../../../kernel/index.ts';

const ALPHABET = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const ROUNDS = 5000;
const SIZE = 64;

/** Repeats the block to fill `length`. */
function filled(block: Uint8Array, length: number): Uint8Array {
  const out = new Uint8Array(length);
  for (let at = 0; at < length; at += block.length) out.set(block.subarray(0, length - at), at);
  return out;
}

function repeated(bytes: Uint8Array, times: number): Uint8Array {
  return filled(bytes, bytes.length * times);
}

/** Encodes three bytes as four characters, lowest bits first. */
function letters(value: number, count: number): string {
  let text = '';
  for (let i = 0; i < count; i++) text += ALPHABET[(value >> (6 * i)) & 63]!;
  return text;
}

export function sha512Crypt(password: string, salt: string): string {
  const key = encodeUtf8(password);
  const salted = encodeUtf8(salt);
  const other = sha512(concatBytes([key, salted, key]));
  const parts = [key, salted, filled(other, key.length)];
  for (let n = key.length; n > 0; n >>= 1) parts.push(n & 1 ? other : key);
  let digest = sha512(concatBytes(parts));
  const keys = filled(sha512(repeated(key, key.length)), key.length);
  const salts = filled(sha512(repeated(salted, 16 + digest[0]!)), salted.length);
  for (let round = 0; round < ROUNDS; round++) {
    const odd = round % 2 === 1;
    const block = [odd ? keys : digest];
    if (round % 3 !== 0) block.push(salts);
    if (round % 7 !== 0) block.push(keys);
    block.push(odd ? digest : keys);
    digest = sha512(concatBytes(block));
  }
  let text = '';
  // Encode the digest three bytes at a time, starting with bytes 0, 21 and 42. Each later group adds one to
  // these indexes and rotates them.
  for (let i = 0, at = [0, 21, 42]; i < 21; i++, at = [at[1]! + 1, at[2]! + 1, at[0]! + 1])
    text += letters((digest[at[0]!]! << 16) | (digest[at[1]!]! << 8) | digest[at[2]!]!, 4);
  return `$6$${salt}$${text}${letters(digest[SIZE - 1]!, 2)}`;
}

export function* cryptPassword(password: string): Sys<string> {
  const salt = Array.from(yield* sys.random(16), (byte) => ALPHABET[byte & 63]!).join('');
  return sha512Crypt(password, salt);
}
