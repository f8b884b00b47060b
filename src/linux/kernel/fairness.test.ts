/** Processes that could starve others: long calls, and infinite loops that don't advance time. */
import { expect, test } from 'vitest';
import { NO_BYTES, takeFaults, type Wakeable } from '../../lib/base/index.ts';
import { Bench } from './harness.ts';
import type { OpenFile } from './open-file.ts';
import * as sys from './sys.ts';
import type { Sys } from './syscalls.ts';
import { WaitQueue } from './wait-queue.ts';

const LONG_US = 100_000;

/** Keeps a CPU busy with back-to-back long calls. */
function* hog(): Sys<number> {
  for (;;) yield* sys.turn('hog', yield* sys.work(LONG_US, 0));
}

function* quick(): Sys<number> {
  for (let i = 0; i < 20; i++) yield* sys.getpid();
  yield* sys.write(1, `${(yield* sys.clock()).monotonicUs}`);
  return 0;
}

function* reader(): Sys<number> {
  yield* sys.read(0);
  return 0;
}

test("short calls do not wait for other processes' long calls", () => {
  const bench = new Bench({ hog, quick }, 2);
  for (let i = 0; i < 50; i++) bench.start('hog');
  bench.run(10 * LONG_US);
  bench.start('quick');
  const begun = bench.runtime.now;
  bench.run(begun + LONG_US);
  expect(Number(bench.recorder.text)).toBeGreaterThan(begun);
});

test('all busy processes get equal shares of the CPUs', () => {
  const bench = new Bench({ hog }, 2);
  const pids = Array.from({ length: 8 }, () => bench.start('hog'));
  bench.run(100 * LONG_US);
  const { processes } = bench.kernel.namespaces.pid;
  const used = pids.map((pid) => processes.get(pid)!.cpuUs / LONG_US);
  expect(Math.max(...used) - Math.min(...used)).toBeLessThanOrEqual(2);
  expect(used.reduce((sum, calls) => sum + calls)).toBeGreaterThan(180);
  expect(used.reduce((sum, calls) => sum + calls)).toBeLessThan(220);
});

/** A file that never has data and immediately wakes any waiter. */
class RestlessFile implements OpenFile, Wakeable {
  private readonly bench: Bench;
  readonly waitQueue = new WaitQueue();

  constructor(bench: Bench) {
    this.bench = bench;
  }

  read(): undefined {
    this.bench.runtime.setTimer(0, this, 'again');
  }
  wake(): void {
    this.waitQueue.wakeAll();
  }
  write(): number {
    return NO_BYTES.length;
  }
  readiness() {
    return { read: false, write: false };
  }
  stat() {
    return this.bench.kernel.nullFile().stat();
  }
  describe(): string {
    return 'restless';
  }
  close(): void {}
}

test('a process that never lets time advance is terminated by a fault, and the others keep running', () => {
  const bench = new Bench({ reader, quick });
  const [, out, error] = bench.stdio();
  const pid = bench.start('reader', [], { stdio: [new RestlessFile(bench), out, error] });
  bench.start('quick');
  bench.run();
  expect(bench.exitOf(pid)).toMatchObject({ termSignal: 'ABRT', isFault: true });
  expect(takeFaults().faults.map(({ message }) => message)).toEqual(['it lets no time pass']);
  expect(bench.recorder.text).toMatch(/\n\d+$/);
});
