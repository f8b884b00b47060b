/** Tests for reader wakeups: a reader runs when the writer pauses, not after every write. */
import { expect, test } from 'vitest';
import { Bench } from './harness.ts';
import * as sys from './sys.ts';
import type { ProcessStart, Sys } from './syscalls.ts';

const PIECES = 2000;

/** Spawns the test program in the given role, with the given stdin and stdout. */
function* start(role: string, input: number, output: number): Sys<number> {
  const fds = [
    [0, input],
    [1, output],
  ] as const;
  return yield* sys.spawn({ path: '/bin/roles', argv: ['roles', role], env: {}, fds });
}

/** A program that counts how many reads it makes. */
function* counter(): Sys<number> {
  let reads = 0;
  while ((yield* sys.read(0)).length > 0) reads++;
  yield* sys.write(1, `${reads} reads`);
  return 0;
}

function* echoer(): Sys<number> {
  for (;;) {
    const asked = yield* sys.read(0);
    if (asked.length === 0) return 0;
    yield* sys.write(1, asked);
  }
}

function* roles({ argv }: ProcessStart): Sys<number> {
  if (argv[1] === 'counter') return yield* counter();
  if (argv[1] === 'echoer') return yield* echoer();
  const [input, toChild] = yield* sys.pipe();
  if (argv[1] === 'pieces') {
    yield* start('counter', input, 1);
    for (let i = 0; i < PIECES; i++) {
      yield* sys.write(toChild, 'x');
      yield* sys.work(5, 0);
    }
    return 0;
  }
  const [fromChild, output] = yield* sys.pipe();
  yield* start('echoer', input, output);
  yield* sys.sleep(10_000);
  const begun = (yield* sys.clock()).monotonicUs;
  for (let i = 0; i < PIECES; i++) {
    yield* sys.write(toChild, 'x');
    yield* sys.read(fromChild);
  }
  const each = ((yield* sys.clock()).monotonicUs - begun) / PIECES;
  yield* sys.write(1, each < 10 ? 'at once' : `after ${each} us`);
  return 0;
}

test('many small writes are read together', () => {
  const text = new Bench({ roles }).output('roles', 'pieces');
  const reads = Number(/^(\d+) reads$/.exec(text)![1]);
  expect(reads).toBeGreaterThan(1);
  expect(reads).toBeLessThan(PIECES / 10);
});

test('a request gets an immediate reply', () => {
  expect(new Bench({ roles }).output('roles', 'questions')).toBe('at once');
});
