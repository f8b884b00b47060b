/** bcrypt, the only password hash that a registry accepts from `htpasswd`. */
import { encodeBase64, hashSync } from 'bcryptjs';

const COST_MIN = 4;
/** Each step doubles the work, and hashing blocks the simulator. */
const COST_MAX = 12;

/** Encodes a salt of 16 bytes as 22 characters. */
export const bcryptDigits = (bytes: Uint8Array) => encodeBase64(bytes, bytes.length);

/** `setting` starts like a hash: `$2y$05$` and the salt. Undefined if it is malformed or too costly. */
export function bcrypt(password: string, setting: string): string | undefined {
  const [salt, cost] = /^\$2[aby]\$(\d\d)\$[./A-Za-z\d]{22}/.exec(setting) ?? [];
  if (!salt || Number(cost) < COST_MIN || Number(cost) > COST_MAX) return undefined;
  // With a given salt, the library needs no randomness.
  return hashSync(password, salt);
}
