/**
 * The size limit for integers in guest programs. Firefox and Safari reject a BigInt of more than 2^20 bits
 * and V8 does not, so every JavaScript engine gets the same limit, slightly below that.
 */
export const INTEGER_BITS_MAX = 1_000_000;

/** The description of this limit, which follows "not simulated: " in error messages. */
export const HUGE_INTEGERS = 'integers of more than a million bits';

class IntegerTooLarge extends RangeError {
  constructor() {
    super(HUGE_INTEGERS);
  }
}

/**
 * Whether an error means that an integer is too large, by either our limit or the JavaScript engine's own, so
 * that it doesn't matter which is hit first.
 */
export const isIntegerTooLarge = (error: unknown): boolean =>
  error instanceof IntegerTooLarge ||
  (error instanceof Error && /BigInt.* (?:too (?:big|large)|size exceeded)/.test(error.message));

let limits: readonly [bigint, bigint] | undefined;

export function isHugeInteger(n: bigint): boolean {
  limits ??= [-(1n << BigInt(INTEGER_BITS_MAX)), 1n << BigInt(INTEGER_BITS_MAX)];
  return n <= limits[0] || n >= limits[1];
}

/** Returns `n`, or throws if it exceeds the size limit for integers. */
export function boundedInteger(n: bigint): bigint {
  if (isHugeInteger(n)) throw new IntegerTooLarge();
  return n;
}

/**
 * Throws if an integer with `count` bits would exceed the size limit. Call it before computing a result with
 * at least that many bits.
 */
export function expectBits(count: number | bigint): void {
  if (count > INTEGER_BITS_MAX) throw new IntegerTooLarge();
}

export const bitLength = (n: bigint): number =>
  n === 0n ? 0 : (n < 0n ? -n : n).toString(2).length;

/** `base ** exponent`, for a nonnegative exponent. */
export function integerPower(base: bigint, exponent: bigint): bigint {
  if (exponent === 0n) return 1n;
  if (base >= -1n && base <= 1n) return exponent % 2n === 0n ? base * base : base;
  expectBits(BigInt(bitLength(base) - 1) * exponent);
  return boundedInteger(base ** exponent);
}

/** Computes `n << count` within the size limit. */
export function shiftLeft(n: bigint, count: bigint): bigint {
  if (n === 0n) return n;
  expectBits(count);
  return boundedInteger(n << count);
}

/**
 * Throws before the JavaScript engine converts a string with too many digits, since each engine rejects that
 * differently.
 */
export function expectDigits(text: string): void {
  const [, prefix = '', digits = ''] = /^\s*[+-]?(0[box])?0*(\w*)/i.exec(text) ?? [];
  const bitsPerDigit = { '0b': 1, '0o': 3, '0x': 4 }[prefix.toLowerCase()] ?? 3.32;
  expectBits((digits.length - 1) * bitsPerDigit);
}

/** Parses an integer like `BigInt(text)`, within the size limit. */
export function parseBigInt(text: string): bigint {
  expectDigits(text);
  return boundedInteger(BigInt(text));
}
