/**
 * RSA (RFC 8017): keys and PKCS #1 v1.5 signatures. It differs from OpenSSL in one respect: a modulus is a
 * product of 256-bit primes, which take milliseconds to find, instead of two primes of half its length, which
 * take seconds. The two factors in a key file are therefore composite, but all the arithmetic still works.
 * Such keys are insecure, but there is nothing here to protect.
 */
import type { RandomStream } from '../base/index.ts';
import { numberOf } from './der.ts';

const PRIME_BITS = 256;
const EXPONENT = 65537n;

export interface RsaPublic {
  readonly n: bigint;
  readonly e: bigint;
}
export interface RsaPrivate extends RsaPublic {
  readonly d: bigint;
  readonly p: bigint;
  readonly q: bigint;
  readonly dp: bigint;
  readonly dq: bigint;
  readonly qInverse: bigint;
}

export function power(base: bigint, exponent: bigint, modulus: bigint): bigint {
  const reduced = base % modulus;
  let result = 1n;
  for (const digit of exponent.toString(2)) {
    result = (result * result) % modulus;
    if (digit === '1') result = (result * reduced) % modulus;
  }
  return result;
}

function inverse(value: bigint, modulus: bigint): bigint {
  let a = ((value % modulus) + modulus) % modulus;
  let b = modulus;
  let x = 1n;
  let y = 0n;
  while (b > 0n) {
    const factor = a / b;
    [a, b, x, y] = [b, a - factor * b, y, x - factor * y];
  }
  return ((x % modulus) + modulus) % modulus;
}

const SMALL: readonly bigint[] = (() => {
  const found: number[] = [];
  for (let n = 3; n < 1000; n += 2) if (found.every((p) => n % p !== 0)) found.push(n);
  return Object.freeze(found.map(BigInt));
})();

/** Miller-Rabin with bases 2 and 3, which is ample for random numbers of this size. */
function isPrime(n: bigint): boolean {
  if (SMALL.some((prime) => n % prime === 0n)) return false;
  let odd = n - 1n;
  let twos = 0;
  while (odd % 2n === 0n) {
    odd /= 2n;
    twos++;
  }
  return [2n, 3n].every((base) => {
    let x = power(base, odd, n);
    if (x === 1n || x === n - 1n) return true;
    for (let i = 1; i < twos; i++) {
      x = (x * x) % n;
      if (x === n - 1n) return true;
    }
    return false;
  });
}

/**
 * Returns a random prime p with `low` <= p < `high`, such that the RSA public exponent is invertible modulo p
 * - 1.
 */
function primeBetween(random: RandomStream, low: bigint, high: bigint): bigint {
  for (;;) {
    const offset = numberOf(random.bytes(PRIME_BITS / 8 + 8)) % (high - low);
    let candidate = (low + offset) | 1n;
    for (let i = 0; i < 2000 && candidate < high; i++, candidate += 2n)
      if ((candidate - 1n) % EXPONENT !== 0n && isPrime(candidate)) return candidate;
  }
}

/** Generates primes whose product has exactly `size` bits. The product's top two bits are set. */
function factors(random: RandomStream, size: number): bigint[] {
  const found: bigint[] = [];
  const one = 1n << BigInt(PRIME_BITS);
  let product = 1n;
  for (let left = size; left > PRIME_BITS; left -= PRIME_BITS) {
    found.push(primeBetween(random, (one * 7n) / 8n, one));
    product *= found.at(-1)!;
  }
  const top = 1n << BigInt(size);
  found.push(primeBetween(random, (top * 3n) / 4n / product + 1n, top / product));
  return found;
}

const productOf = (primes: readonly bigint[]) => primes.reduce((a, b) => a * b, 1n);
/** Euler's totient of a product of distinct primes. */
const totient = (primes: readonly bigint[]) => productOf(primes.map((prime) => prime - 1n));

/** Generates an RSA key. `size` is in bits and must be a multiple of 1024. */
export function newRsaKey(random: RandomStream, size: number): RsaPrivate {
  const half = factors(random, size / 2);
  const other = factors(random, size / 2);
  const [first, second] = productOf(half) > productOf(other) ? [half, other] : [other, half];
  const p = productOf(first);
  const q = productOf(second);
  const d = inverse(EXPONENT, totient([...first, ...second]));
  const dp = d % totient(first);
  const dq = d % totient(second);
  return { n: p * q, e: EXPONENT, d, p, q, dp, dq, qInverse: inverse(q, p) };
}

/** The SHA-256 DigestInfo prefix that precedes the digest. */
const SHA256_INFO = numberOf(
  Uint8Array.from([
    0x30, 0x31, 0x30, 0x0d, 0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, 0x01, 0x05,
    0x00, 0x04, 0x20,
  ]),
);

export function byteLength(n: bigint): number {
  return Math.ceil(n.toString(16).length / 2);
}

/** Applies PKCS #1 v1.5 padding to a digest: `00 01 FF..FF 00 DigestInfo digest`. */
function padded(digest: Uint8Array, length: number): bigint {
  const info = (SHA256_INFO << 256n) | numberOf(digest);
  const infoBits = BigInt((19 + 32) * 8);
  const fill = BigInt(length * 8) - infoBits - 24n;
  return (1n << (fill + 8n + infoBits)) | (((1n << fill) - 1n) << (8n + infoBits)) | info;
}

export function rsaSign(key: RsaPrivate, digest: Uint8Array): bigint {
  const message = padded(digest, byteLength(key.n));
  const m1 = power(message, key.dp, key.p);
  const m2 = power(message, key.dq, key.q);
  const h = (((key.qInverse * (m1 - m2)) % key.p) + key.p) % key.p;
  return m2 + h * key.q;
}

export function rsaVerify(key: RsaPublic, digest: Uint8Array, signature: bigint): boolean {
  return power(signature, key.e, key.n) === padded(digest, byteLength(key.n));
}
