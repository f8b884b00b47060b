import { expect, test } from 'vitest';
import { SysError, sys, type PollEntry, type Sys, type Syscall } from '../../linux/kernel/index.ts';
import { Cancelled, Group, join, withThreads, type Threads } from './threads.ts';

/** Runs a program with a fake clock, and descriptors that become ready at given times. */
function play<T>(program: Sys<T>, readyAt: Readonly<Record<number, number>> = {}): T {
  let now = 0;
  const isReady = ({ fd }: PollEntry) => (readyAt[fd] ?? Infinity) <= now;
  const answer = (call: Syscall): unknown => {
    if (call.call === 'clock') return { unixUs: now, monotonicUs: now, cpuUs: 0 };
    if (call.call === 'sigaction') return 'default';
    if (call.call === 'read') return new Uint8Array([call.fd]);
    if (call.call === 'sleep') return undefined;
    if (call.call !== 'poll') throw new Error(`no ${call.call} here`);
    const { entries, timeoutUs = Infinity } = call;
    const next = Math.min(now + timeoutUs, ...entries.map(({ fd }) => readyAt[fd] ?? Infinity));
    if (next === Infinity) throw new SysError('EINTR', 'INT');
    now = Math.max(now, next);
    return entries.filter(isReady);
  };
  let step = program.next();
  while (!step.done) step = program.next(answer(step.value));
  return step.value;
}

function* note(log: string[], name: string, us: number): Sys<string> {
  yield* sys.sleep(us);
  log.push(name);
  return name;
}

test('threads wait concurrently', () => {
  const log: string[] = [];
  const result = play(
    withThreads(function* (threads) {
      const slow = threads.go(note(log, 'slow', 300));
      const quick = threads.go(note(log, 'quick', 100));
      const file = threads.go(sys.read(7));
      log.push(yield* join(quick));
      expect(yield* join(file)).toEqual(new Uint8Array([7]));
      return yield* join(slow);
    }),
    { 7: 200 },
  );
  expect(result).toBe('slow');
  expect(log).toEqual(['quick', 'quick', 'slow']);
});

test('a group fails with its first error and cancels the other threads', () => {
  const log: string[] = [];
  function* failing(): Sys<void> {
    yield* sys.sleep(100);
    throw new Error('first');
  }
  function* patient(): Sys<void> {
    try {
      yield* note(log, 'late', 500);
    } catch (error) {
      expect(error).toBeInstanceOf(Cancelled);
      log.push('given up');
    }
  }
  const work = function* (threads: Threads): Sys<void> {
    const group = new Group(threads);
    group.go(patient());
    group.go(failing());
    yield* group.wait();
  };
  expect(() => play(withThreads(work))).toThrow('first');
  expect(log).toEqual(['given up']);
});
