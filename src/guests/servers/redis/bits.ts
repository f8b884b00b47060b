/** Strings as rows of bits. */
import { wordTable } from '../../../lib/base/index.ts';
import { NOT_INTEGER, SYNTAX, failure, wholeOf, type Reply } from './replies.ts';
import { LETTERS_MAX, TOO_LONG } from './strings.ts';
import type { Table, Work } from './work.ts';

const BAD_OFFSET = failure('ERR bit offset is not an integer or out of range');

const offsetOf = (text: string | undefined) => {
  const at = wholeOf(text);
  return at === undefined || at < 0 || at >= 2 ** 32 ? undefined : at;
};
const bitAt = (text: string, at: number) =>
  ((text.charCodeAt(Math.floor(at / 8)) || 0) >> (7 - (at % 8))) & 1;

function setBit(work: Work, [key = '', offset, bit]: readonly string[]): Reply {
  const at = offsetOf(offset);
  if (at === undefined) return BAD_OFFSET;
  if (bit !== '0' && bit !== '1') return failure('ERR bit is not an integer or out of range');
  const before = work.value(key, 'string') ?? '';
  const place = Math.floor(at / 8);
  if (place >= LETTERS_MAX) return TOO_LONG;
  const mask = 128 >> (at % 8);
  const byte = before.charCodeAt(place) || 0;
  const next = String.fromCharCode(bit === '1' ? byte | mask : byte & ~mask);
  work.put(
    key,
    'string',
    before.slice(0, place).padEnd(place, '\0') + next + before.slice(place + 1),
  );
  return (byte & mask) === 0 ? 0 : 1;
}

/** First and last bit of a range that is given in bytes, or in bits. */
function bitRange(text: string, args: readonly string[]): readonly [number, number] | Reply {
  const [from = '0', to = '-1', unit = 'BYTE'] = args;
  const first = wholeOf(from);
  const last = wholeOf(to);
  if (first === undefined || last === undefined) return NOT_INTEGER;
  const isBits = /^bit$/i.test(unit);
  if (!isBits && !/^byte$/i.test(unit)) return SYNTAX;
  const count = text.length * (isBits ? 8 : 1);
  const at = (index: number) => (index < 0 ? Math.max(0, count + index) : index);
  const end = Math.min(at(last), count - 1);
  return isBits ? [at(first), end] : [at(first) * 8, end * 8 + 7];
}

function count(work: Work, [key = '', ...args]: readonly string[]): Reply {
  const text = work.value(key, 'string') ?? '';
  if (args.length === 1) return SYNTAX;
  const range = bitRange(text, args);
  if (!Array.isArray(range)) return range as Reply;
  let sum = 0;
  for (let at = range[0] as number; at <= (range[1] as number); at++) sum += bitAt(text, at);
  return sum;
}

function position(work: Work, [key = '', bit, ...args]: readonly string[]): Reply {
  if (bit !== '0' && bit !== '1') return failure('ERR The bit argument must be 1 or 0.');
  const text = work.value(key, 'string');
  if (text === undefined) return bit === '1' ? -1 : 0;
  const range = bitRange(text, args);
  if (!Array.isArray(range)) return range as Reply;
  const [first, last] = range as [number, number];
  for (let at = first; at <= last; at++) if (bitAt(text, at) === Number(bit)) return at;
  // Behind the end all is zero, where no end was given.
  return bit === '0' && args.length < 2 ? text.length * 8 : -1;
}

const SIGNS: Readonly<Record<string, (a: number, b: number) => number>> = wordTable({
  AND: (a, b) => a & b,
  OR: (a, b) => a | b,
  XOR: (a, b) => a ^ b,
});

function combined(work: Work, [sign = '', target = '', ...keys]: readonly string[]): Reply {
  const name = sign.toUpperCase();
  const texts = keys.map((key) => work.value(key, 'string') ?? '');
  const length = texts.reduce((most, text) => Math.max(most, text.length), 0);
  if (name === 'NOT' && keys.length !== 1)
    return failure('ERR BITOP NOT must be called with a single source key.');
  const combine = SIGNS[name];
  if (!combine && name !== 'NOT') return SYNTAX;
  const bytes = Array.from({ length }, (_, i) => {
    const all = texts.map((text) => text.charCodeAt(i) || 0);
    return String.fromCharCode(combine ? all.reduce(combine) : ~all[0]! & 255);
  });
  if (length === 0) work.remove(target);
  else work.set(target, { type: 'string', value: bytes.join('') });
  return length;
}

export const BITS: Table = [
  ['SETBIT', 4, setBit],
  [
    'GETBIT',
    3,
    (work, [key = '', offset]) => {
      const at = offsetOf(offset);
      return at === undefined ? BAD_OFFSET : bitAt(work.value(key, 'string') ?? '', at);
    },
  ],
  ['BITCOUNT', -2, count],
  ['BITPOS', -3, position],
  ['BITOP', -4, combined],
];
