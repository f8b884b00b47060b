/** How many different elements there were, counted as Redis does. Models `hyperloglog.c`. */
import { squareRoot } from '../../../lib/base/index.ts';
import { OK, failure, type Reply } from './replies.ts';
import type { Table, Work } from './work.ts';

const HEAD = 'HYLL\0\0\0\0\0\0\0\0\0\0\0\0';
const PLACES = 2 ** 14;
const REST = 50;
const MASK = 2n ** 64n - 1n;
const FACTOR = 0xc6a4a7935bd1e995n;
const SHIFT = 47n;

/** MurmurHash64A */
function hashOf(text: string): bigint {
  let hash = 0xadc83b19n ^ ((BigInt(text.length) * FACTOR) & MASK);
  const word = (from: number, to: number) => {
    let value = 0n;
    for (let i = to - 1; i >= from; i--) value = (value << 8n) | BigInt(text.charCodeAt(i) & 255);
    return value;
  };
  const whole = text.length - (text.length % 8);
  for (let at = 0; at < whole; at += 8) {
    let part = (word(at, at + 8) * FACTOR) & MASK;
    part = ((part ^ (part >> SHIFT)) * FACTOR) & MASK;
    hash = ((hash ^ part) * FACTOR) & MASK;
  }
  if (whole < text.length) hash = ((hash ^ word(whole, text.length)) * FACTOR) & MASK;
  hash = ((hash ^ (hash >> SHIFT)) * FACTOR) & MASK;
  return hash ^ (hash >> SHIFT);
}

/** The register of an element, and the zeros it brings there. */
function placeOf(text: string): readonly [place: number, zeros: number] {
  const hash = hashOf(text);
  let rest = (hash >> 14n) | (1n << BigInt(REST));
  let zeros = 1;
  for (; (rest & 1n) === 0n; rest >>= 1n) zeros++;
  return [Number(hash & BigInt(PLACES - 1)), zeros];
}

function sigma(share: number): number {
  if (share === 1) return Infinity;
  let x = share;
  let y = 1;
  let z = share;
  let before = NaN;
  while (before !== z) {
    x *= x;
    before = z;
    z += x * y;
    y += y;
  }
  return z;
}

function tau(share: number): number {
  if (share === 0 || share === 1) return 0;
  let x = share;
  let y = 1;
  let z = 1 - share;
  let before = NaN;
  while (before !== z) {
    x = squareRoot(x);
    before = z;
    y *= 0.5;
    z -= (1 - x) * (1 - x) * y;
  }
  return z / 3;
}

function countOf(registers: Uint8Array): number {
  const histogram = new Array<number>(64).fill(0);
  for (const zeros of registers) histogram[zeros]!++;
  let z = PLACES * tau((PLACES - histogram[REST + 1]!) / PLACES);
  for (let i = REST; i >= 1; i--) z = (z + histogram[i]!) * 0.5;
  z += PLACES * sigma(histogram[0]! / PLACES);
  return Math.round((0.7213475204444817 * PLACES * PLACES) / z);
}

class NotOne extends Error {}

function registersOf(work: Work, key: string): Uint8Array | undefined {
  const text = work.value(key, 'string');
  if (text === undefined) return undefined;
  if (!text.startsWith('HYLL')) throw new NotOne();
  return Uint8Array.from(text.slice(HEAD.length), (letter) => letter.charCodeAt(0));
}

const kept = (work: Work, key: string, registers: Uint8Array) => {
  let text = HEAD;
  for (const zeros of registers) text += String.fromCharCode(zeros);
  work.put(key, 'string', text);
};

function merged(work: Work, keys: readonly string[]): Uint8Array {
  const all = new Uint8Array(PLACES);
  for (const key of keys)
    for (const [i, zeros] of (registersOf(work, key) ?? []).entries())
      if (zeros > all[i]!) all[i] = zeros;
  return all;
}

const checked =
  (run: (work: Work, args: readonly string[]) => Reply) =>
  (work: Work, args: readonly string[]): Reply => {
    try {
      return run(work, args);
    } catch (error) {
      if (!(error instanceof NotOne)) throw error;
      return failure('WRONGTYPE Key is not a valid HyperLogLog string value.');
    }
  };

function add(work: Work, [key = '', ...elements]: readonly string[]): Reply {
  const before = registersOf(work, key);
  const registers = before ?? new Uint8Array(PLACES);
  let isChanged = before === undefined;
  for (const element of elements) {
    const [place, zeros] = placeOf(element);
    if (zeros <= registers[place]!) continue;
    registers[place] = zeros;
    isChanged = true;
  }
  if (isChanged) kept(work, key, registers);
  return Number(isChanged);
}

export const HYPERLOGLOGS: Table = [
  ['PFADD', -2, checked(add)],
  ['PFCOUNT', -2, checked((work, keys) => countOf(merged(work, keys)))],
  [
    'PFMERGE',
    -2,
    checked((work, [target = '', ...keys]) => {
      kept(work, target, merged(work, [target, ...keys]));
      return OK;
    }),
  ],
];
