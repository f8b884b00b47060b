/**
 * Join tokens and unlock keys (swarmkit `ca/config.go` GenerateJoinToken, ParseJoinToken;
 * `manager/encryption` HumanReadableKey).
 */
import { sha256 } from '@noble/hashes/sha2.js';
import {
  encodeUtf8,
  fromBase64,
  toBase64,
  toRadix,
  type RandomStream,
} from '../../../lib/base/index.ts';
import { newId } from '../store/index.ts';

const TOKEN_PREFIX = 'SWMTKN-1-';
const KEY_PREFIX = 'SWMKEY-1-';
const HASH_DIGITS = 50;
const SECRET_DIGITS = 25;

/** A certificate's SHA-256 as 50 base-36 digits. */
export function certificateHash(pem: string): string {
  let number = 0n;
  for (const byte of sha256(encodeUtf8(pem))) number = number * 256n + BigInt(byte);
  return toRadix(number, 36).padStart(HASH_DIGITS, '0');
}

export function newJoinToken(random: RandomStream, certHash: string): string {
  return `${TOKEN_PREFIX}${certHash}-${newId(random)}`;
}

/** Returns the CA certificate hash in a join token, or undefined if the token is invalid. */
export function parseJoinToken(token: string): string | undefined {
  const parts = token.split('-');
  if (parts.length !== 4 || !token.startsWith(TOKEN_PREFIX)) return undefined;
  const [, , hash, secret] = parts as [string, string, string, string];
  if (hash.length !== HASH_DIGITS || secret.length !== SECRET_DIGITS) return undefined;
  return /^[0-9a-z]+$/.test(hash) ? hash : undefined;
}

/** Base64 of 32 random bytes without padding. */
export function newUnlockKey(random: RandomStream): string {
  return toBase64(random.bytes(32)).replace(/=+$/, '');
}

export function readableUnlockKey(key: string): string {
  return key === '' ? '' : KEY_PREFIX + key;
}

/** Parses an unlock key typed by a user. Returns undefined if it is invalid. */
export function parseUnlockKey(text: string): string | undefined {
  if (!text.startsWith(KEY_PREFIX)) return undefined;
  const key = text.slice(KEY_PREFIX.length);
  return fromBase64(key.padEnd(Math.ceil(key.length / 4) * 4, '=')) ? key : undefined;
}
