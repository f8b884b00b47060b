/** Tests that `polled` keeps each call's result, and waits only in `poll`. */
import { expect, test } from 'vitest';
import { SECOND_US, decodeUtf8 } from '../../lib/base/index.ts';
import { Bench, Outside } from './harness.ts';
import { mayBlock, polled } from './polling.ts';
import * as sys from './sys.ts';
import { SysError, type Sys } from './syscalls.ts';

/** Runs a program through `polled`. Returns its result, and the whole seconds that it waited. */
function play(work: () => Sys<unknown>): { result: unknown; seconds: number } {
  let result: unknown;
  let waitedUs = 0;
  function* main(): Sys<number> {
    const run = polled(sys.attempt(work));
    let step = run.next();
    while (step.done !== true) {
      const call = step.value;
      expect(mayBlock(call)).toBe(false);
      const before = bench.runtime.now;
      const outcome = yield* sys.attempt(function* () {
        return yield call;
      });
      if (call.call === 'poll') waitedUs += bench.runtime.now - before;
      step = outcome instanceof SysError ? run.throw(outcome) : run.next(outcome);
    }
    result = step.value instanceof SysError ? step.value.errno : step.value;
    expect((yield* sys.fds()).length).toBeLessThanOrEqual(6);
    return 0;
  }
  function* late(): Sys<number> {
    yield* sys.sleep(2 * SECOND_US);
    yield* sys.write(1, String((yield* sys.readAll(0)).length));
    return 7;
  }
  const bench = new Bench({ main, late }, 4, new Outside(), true);
  bench.put('/etc/hosts', '10.1.1.1 db\n');
  const pid = bench.start('main');
  bench.run();
  expect(bench.exitOf(pid)).toEqual({ exitCode: 0 });
  return { result, seconds: Math.round(waitedUs / SECOND_US) };
}

/** Starts a child that counts its input after two seconds. Returns its PID, and a socket that leads to it. */
function* startLate(): Sys<[pid: number, fd: number]> {
  const [own, other] = yield* sys.socketpair();
  const fds = [0, 1].map((fd) => [fd, other] as const);
  const pid = yield* sys.spawn({ path: '/bin/late', argv: ['late'], env: {}, fds });
  yield* sys.close(other);
  return [pid, own];
}

test('a connection attempt ends with its timeout, or when ARP fails', () => {
  const connect = (us?: number) => play(() => sys.connect('192.168.0.99', 80, us));
  expect(connect(SECOND_US)).toEqual({ result: 'ETIMEDOUT', seconds: 1 });
  expect(connect()).toEqual({ result: 'EHOSTUNREACH', seconds: 3 });
});

test('a lookup gives its addresses', () => {
  expect(play(() => sys.resolve('db')).result).toMatchObject({ addresses: ['10.1.1.1'] });
});

test('a long write waits for its reader, and arrives whole', () => {
  const played = play(function* () {
    const [, fd] = yield* startLate();
    const count = yield* sys.write(fd, new Uint8Array(300_000));
    yield* sys.shutdown(fd);
    return [count, decodeUtf8(yield* sys.read(fd))];
  });
  expect(played).toEqual({ result: [300_000, '300000'], seconds: 2 });
});

test('waitpid returns when the child exits', () => {
  const played = play(function* () {
    const [pid, fd] = yield* startLate();
    yield* sys.shutdown(fd);
    return (yield* sys.waitpid(pid)).exitCode;
  });
  expect(played).toEqual({ result: 7, seconds: 2 });
});

test('a socket without linger time resets its connection when it is closed', () => {
  const played = play(function* () {
    const listener = yield* sys.listen('127.0.0.1', 80);
    const client = yield* sys.connect('127.0.0.1', 80);
    const { fd, peer } = yield* sys.accept(listener);
    expect((yield* sys.addresses(client)).local).toEqual(peer);
    yield* sys.reset(fd);
    yield* sys.close(fd);
    return yield* sys.read(client);
  });
  expect(played).toEqual({ result: 'ECONNRESET', seconds: 0 });
});
