/**
 * bcrypt (Provos and Mazières, 1999): Blowfish with a costly key schedule. The only hash that a registry
 * takes from `htpasswd`. Libraries for it draw their own chance or wait, which a machine may not.
 */
import { encodeUtf8, fromBase64, toBase64 } from '../../lib/base';

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const DIGITS = `./${BASE64.slice(0, 62)}`;
/** Subkeys, then four boxes of 256 words. */
const SUBKEYS = 18;
const WORDS = SUBKEYS + 4 * 256;
/** Each one more doubles the work, which is done in one go. */
const COST_MAX = 12;

const translated = (text: string, from: string, to: string) =>
  [...text].map((letter) => to[from.indexOf(letter)] ?? '').join('');

/** 22 letters of 16 bytes. */
export const bcryptDigits = (bytes: Uint8Array) => translated(toBase64(bytes), BASE64, DIGITS);

let piWords: readonly number[] | undefined;

/** Blowfish begins with the digits of pi behind the point; these come of Machin's formula. */
function wordsOfPi(): number[] {
  const one = 1n << BigInt(32 * (WORDS + 1));
  const arctanOfInverse = (x: bigint) => {
    let sum = 0n;
    for (let power = one / x, n = 1n; power !== 0n; power /= -x * x, n += 2n) sum += power / n;
    return sum;
  };
  const digits = (16n * arctanOfInverse(5n) - 4n * arctanOfInverse(239n)).toString(16).slice(1);
  return Array.from({ length: WORDS }, (_, i) => Number.parseInt(digits.substr(8 * i, 8), 16));
}

/** Bytes as words, round and round. */
function cycled(bytes: Uint8Array, count: number): Int32Array {
  const words = new Int32Array(count);
  for (let i = 0; i < 4 * count; i++)
    words[i >> 2] = (words[i >> 2]! << 8) | bytes[i % bytes.length]!;
  return words;
}

function encipher(state: Int32Array, block: Int32Array, at: number): void {
  let [left, right] = [block[at]!, block[at + 1]!];
  for (let round = 0; round < 16; round++) {
    const x = left ^ state[round]!;
    const sum = state[SUBKEYS + (x >>> 24)]! + state[SUBKEYS + 256 + ((x >>> 16) & 255)]!;
    const mixed = sum ^ state[SUBKEYS + 512 + ((x >>> 8) & 255)]!;
    left = right ^ (mixed + state[SUBKEYS + 768 + (x & 255)]!);
    right = x;
  }
  block[at] = right ^ state[17]!;
  block[at + 1] = left ^ state[16]!;
}

function expand(state: Int32Array, key: Int32Array, salt?: Int32Array): void {
  for (let i = 0; i < SUBKEYS; i++) state[i]! ^= key[i]!;
  const block = new Int32Array(2);
  for (let i = 0; i < WORDS; i += 2) {
    block[0]! ^= salt?.[i % 4] ?? 0;
    block[1]! ^= salt?.[(i % 4) + 1] ?? 0;
    encipher(state, block, 0);
    state.set(block, i);
  }
}

/** `setting` begins as a hash does: `$2y$05$` and the salt. Undefined where it is none, or too costly. */
export function bcrypt(password: string, setting: string): string | undefined {
  const [head, cost, letters] = /^\$2[aby]\$(\d\d)\$([./\w]{22})/.exec(setting) ?? [];
  const bytes = letters && fromBase64(`${translated(letters, DIGITS, BASE64)}==`);
  if (!bytes || Number(cost) > COST_MAX) return undefined;
  const [key, salt] = [cycled(encodeUtf8(`${password}\0`), SUBKEYS), cycled(bytes, SUBKEYS)];
  const state = Int32Array.from((piWords ??= wordsOfPi()));
  expand(state, key, salt);
  for (let round = 0; round < 2 ** Number(cost); round++) {
    expand(state, key);
    expand(state, salt);
  }
  const text = cycled(encodeUtf8('OrpheanBeholderScryDoubt'), 6);
  for (let i = 0; i < 64 * 3; i++) encipher(state, text, 2 * (i % 3));
  const hash = Uint8Array.from({ length: 23 }, (_, i) => text[i >> 2]! >>> (24 - 8 * (i % 4)));
  return `${head}${bcryptDigits(hash)}`;
}
