/**
 * Tests for batched system calls: they have the same result and cost as a loop of small calls, but resume the
 * program far less often.
 */
import { expect, test } from 'vitest';
import { concatBytes, decodeUtf8 } from '../../lib/base/index.ts';
import { Bench } from './harness.ts';
import * as sys from './sys.ts';
import type { ProcessStart, Sys } from './syscalls.ts';

const SIZE = 100;
const TEXT = Array.from({ length: 6000 }, (_, i) => `line ${i}\n`).join('');

/** Opens a FIFO for writing and the test file for reading. The FIFO's reader is slower than its writer. */
function* ends(): Sys<readonly [number, number]> {
  const output = yield* sys.open('/tmp/fifo', { write: true });
  return [yield* sys.open('/tmp/text', { read: true }), output];
}

function* byCalls(): Sys<number> {
  const [input, output] = yield* ends();
  for (;;) {
    yield* sys.turn('loop', undefined);
    const block = yield* sys.read(input, SIZE);
    if (block.length === 0) return 0;
    yield* sys.write(output, block);
  }
}

function* byCopy(): Sys<number> {
  const [input, output] = yield* ends();
  for (;;) {
    yield* sys.turn('loop', undefined);
    const { rest } = yield* sys.copy(input, output, SIZE, Infinity);
    if (rest?.length === 0) return 0;
    if (rest) yield* sys.write(output, rest);
  }
}

function* lineByBytes(fd: number): Sys<string> {
  const bytes: Uint8Array[] = [];
  for (;;) {
    const byte = yield* sys.read(fd, 1);
    bytes.push(byte);
    if (byte.length === 0 || byte[0] === 10) return decodeUtf8(concatBytes(bytes));
  }
}

function* lineAtOnce(fd: number): Sys<string> {
  const parts: Uint8Array[] = [];
  for (;;) {
    const part = yield* sys.readTo(fd, 10);
    parts.push(part);
    if (part.length === 0 || part.at(-1) === 10) return decodeUtf8(concatBytes(parts));
  }
}

function linesBy(readLine: (fd: number) => Sys<string>) {
  return function* (): Sys<number> {
    const fd = yield* sys.open('/tmp/fifo', { read: true });
    for (;;) {
      const line = yield* readLine(fd);
      if (line === '') return 0;
      yield* sys.write(1, line);
    }
  };
}

function* mkfifo(_start: ProcessStart): Sys<number> {
  yield* sys.mkfifo('/tmp/fifo');
  return 0;
}

const PROGRAMS = {
  mkfifo,
  byCalls,
  byCopy,
  lineByBytes: linesBy(lineByBytes),
  lineAtOnce: linesBy(lineAtOnce),
};

/**
 * Runs a writer program and a reader program. Returns the data transferred, the finish time and the number of
 * system calls.
 */
function run(writer: keyof typeof PROGRAMS, reader: keyof typeof PROGRAMS) {
  const bench = new Bench(PROGRAMS);
  bench.put('/tmp/text', TEXT);
  bench.output('mkfifo');
  bench.start(reader);
  bench.start(writer);
  const before = bench.kernel.scheduler.callsDone;
  bench.run();
  const { text } = bench.recorder;
  return { text, endUs: bench.runtime.now, calls: bench.kernel.scheduler.callsDone - before };
}

test('a small-block copy and byte-by-byte line reads take few calls and the same virtual time', () => {
  const plain = run('byCalls', 'lineByBytes');
  const joined = run('byCopy', 'lineAtOnce');
  expect(joined.text).toBe(TEXT);
  expect(plain.text).toBe(TEXT);
  expect(Math.abs(joined.endUs / plain.endUs - 1)).toBeLessThan(0.01);
  expect(plain.calls).toBeGreaterThan(TEXT.length);
  expect(joined.calls).toBeLessThan(plain.calls / 4);
});

test('a copy cloned midway continues like the original', () => {
  const bench = new Bench(PROGRAMS);
  bench.put('/tmp/text', TEXT);
  bench.output('mkfifo');
  bench.start('lineAtOnce');
  bench.start('byCopy');
  bench.run(bench.runtime.now + 20_000);
  expect(bench.recorder.text.length).toBeGreaterThan(0);
  const copy = bench.clone();
  for (const one of [copy, bench]) one.run();
  expect(copy.recorder.text).toBe(TEXT);
  expect(bench.recorder.text).toBe(TEXT);
  expect(copy.runtime.now).toBe(bench.runtime.now);
});
