import { inflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { gzipSync } from 'fflate';
import {
  Bunzip2,
  bunzip2,
  bzip2,
  Bzip2Packing,
  DeflatePacking,
  gunzip,
  PackingError,
  TooLarge,
  Unxz,
  unxz,
  xz,
  XzPacking,
  type Unpacker,
} from './index.ts';
import { concatBytes } from '../bytes.ts';
import { deepClone } from '../clone.ts';
import REAL from './testdata/real.json' with { type: 'json' };

/** Files created by bzip2 1.0.8 and XZ Utils 5.4. */
const bytes = (base64: string) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

describe.each(REAL)('$name', ({ plain, ...packed }) => {
  const text = bytes(plain);

  test('is decompressed from the output of real bzip2 and xz', () => {
    expect(bunzip2(bytes(packed.bzip2))).toEqual(text);
    expect(unxz(bytes(packed.xz))).toEqual(text);
  });

  test.each([
    ['bzip2', new Bunzip2()],
    ['xz', new Unxz()],
  ] as const)('is decompressed in chunks by clones of %s', (name, first) => {
    const data = bytes(packed[name]);
    const pieces: Uint8Array[] = [];
    let unpacker: Unpacker = first;
    for (let at = 0; !unpacker.isEnded; at += 7) {
      unpacker.add(data.subarray(at, at + 7));
      unpacker = deepClone(unpacker);
      for (let piece = unpacker.next(); piece; piece = unpacker.next()) pieces.push(piece);
    }
    expect(concatBytes(pieces)).toEqual(text);
  });

  test('compresses to the same file as real bzip2', () => {
    expect(bzip2(text)).toEqual(bytes(packed.bzip2));
  });

  test('round-trips through xz', () => {
    const made = xz(text);
    expect(unxz(made)).toEqual(text);
    expect(made.length).toBeLessThan(bytes(packed.xz).length * 1.4 + 16);
  });
});

describe('a damaged file', () => {
  const { bzip2: a, xz: b } = REAL.at(-2)!;

  test.each([
    ['bzip2', bunzip2, bytes(a)],
    ['xz', unxz, bytes(b)],
  ] as const)('is rejected by %s, wherever it is truncated or altered', (_, unpack, data) => {
    for (let length = 0; length < data.length; length += 97)
      expect(() => unpack(data.subarray(0, length))).toThrow(PackingError);
    for (let at = 0; at < data.length; at += 61) {
      const changed = Uint8Array.from(data);
      changed[at]! ^= 0x10;
      expect(() => unpack(changed)).toThrow(PackingError);
    }
  });

  test('fails when it would use too much memory', () => {
    const zeros = new Uint8Array(3_000_000);
    expect(() => bunzip2(bzip2(zeros), 1_000_000)).toThrow(TooLarge);
    expect(() => unxz(xz(zeros), 1_000_000)).toThrow(TooLarge);
  });
});

test('concatenated files decompress as one', () => {
  const text = bytes(REAL[1]!.plain);
  const twice = (data: Uint8Array) => Uint8Array.of(...data, ...data);
  expect(bunzip2(twice(bzip2(text)))).toEqual(twice(text));
  expect(unxz(twice(xz(text)))).toEqual(twice(text));
});

test('a long text spans several chunks and blocks', () => {
  let state = 1;
  const text = Uint8Array.from({ length: 130_000 }, (_, i) => {
    state = Math.imul(state, 1103515245) + 12345;
    return i % 3 === 0 ? 32 : (state >>> 16) & 0x7f;
  });
  expect(unxz(xz(text))).toEqual(text);
  expect(bunzip2(bzip2(text, 1))).toEqual(text);
});

test('real zlib inflates blocks of any length and level', () => {
  let state = 1;
  const noise = Uint8Array.from({ length: 70_000 }, (_, i) => {
    state = Math.imul(state, 1103515245) + 12345;
    return (state >>> 16) & (i < 30_000 ? 0x0f : 0xff);
  });
  const blocks = [0, 1, 2, 5, 100, 101, 102, 103, 5000, 70_000].map((n) => noise.subarray(0, n));
  for (const level of [0, 1, 6, 9]) {
    const packing = new DeflatePacking('zlib', level);
    const parts = blocks.map((block) => packing.pack(block, false));
    const made = inflateSync(concatBytes([...parts, packing.pack(new Uint8Array(0), true)]));
    expect(made.equals(concatBytes(blocks))).toBe(true);
  }
});

test.each([0, 1, 65_534, 65_535, 65_536, 131_070])('real zlib inflates %i bytes', (length) => {
  let state = 1;
  // Higher levels also store data that doesn't shrink.
  const noise = Uint8Array.from({ length }, () => (state = Math.imul(state, 69069) + 1) >>> 24);
  for (const level of [0, 1, 6, 9]) {
    const packing = new DeflatePacking('zlib', level);
    const made = inflateSync(concatBytes([packing.pack(noise, false), packing.pack(noise, true)]));
    expect(made.equals(concatBytes([noise, noise])), `level ${level}`).toBe(true);
  }
});

test.each([
  ['bzip2', new Bzip2Packing(9), new Bunzip2({ isSingle: true })],
  ['xz', new XzPacking(), new Unxz({ isSingle: true })],
])('blocks of %s form one stream, whose end is found in an open input', (_, packing, unpacker) => {
  const text = bytes(REAL[1]!.plain);
  const first = packing.pack(text, false);
  const data = concatBytes([first, deepClone(packing).pack(text, true), Uint8Array.of(7)]);
  const pieces: Uint8Array[] = [];
  for (const byte of data) {
    unpacker.add(Uint8Array.of(byte));
    for (let piece = unpacker.next(); piece; piece = unpacker.next()) pieces.push(piece);
  }
  expect(pieces).toEqual([text, text]);
  expect([unpacker.isDone, ...unpacker.input]).toEqual([true, 7]);
});

test('the error for damaged gzip data has a kind', () => {
  const data = gzipSync(bytes(REAL[1]!.plain), { mtime: 0 });
  const damaged = {
    format: data.with(2, 0),
    truncated: data.subarray(0, -9),
    checksum: data.with(-8, data.at(-8)! ^ 1),
    corrupt: data.with(10, 0xff),
  };
  for (const [kind, input] of Object.entries(damaged))
    expect(() => gunzip(input)).toThrow(expect.objectContaining({ kind }));
});
