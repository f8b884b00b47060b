/**
 * The one way to wait, for programs with threads, goroutines or coroutines. The kernel blocks whole processes, so
 * each call that can block is rewritten into calls that can't, and `poll`. A scheduler then handles only `poll`.
 */
import * as sys from './sys.ts';
import { SysError, type Sys, type Syscall } from './syscalls.ts';

type Call<K extends Syscall['call']> = Extract<Syscall, { call: K }>;

/** A write is charged for all that it offers, so the rest of a long one is offered in pieces. */
const PIECE_BYTES = 65536;
/** A file lock has no descriptor to poll. */
const LOCK_RETRY_US = 10_000;

/** Whether `pollingCall` would rewrite the call. */
export function mayBlock(call: Syscall): boolean {
  switch (call.call) {
    case 'connect':
      return call.protocol !== 'unix' && !call.noWait;
    case 'read':
    case 'write':
    case 'accept':
    case 'resolve':
      return !call.noWait;
    case 'waitpid':
      return !call.nohang && !call.untraced;
    case 'flock':
      return !call.nonblocking;
    case 'sleep':
      return call.us >= 0;
    default:
      return false;
  }
}

/** Makes one system call, with the usual result, but blocks only in `poll`. */
export function* pollingCall(call: Syscall): Sys<unknown> {
  if (!mayBlock(call)) return yield call;
  switch (call.call) {
    case 'connect':
    case 'resolve': {
      const fd = (yield { ...call, noWait: true }) as number;
      return yield* finished(fd);
    }
    case 'read':
    case 'accept':
      return yield* retried({ ...call, noWait: true }, () =>
        sys.poll([{ fd: call.fd, read: true }]),
      );
    case 'write':
      return yield* written(call);
    case 'waitpid':
      return yield* reaped(call);
    case 'flock':
      return yield* retried({ ...call, nonblocking: true }, () => sys.poll([], LOCK_RETRY_US));
    case 'sleep':
      yield* sys.poll([], call.us);
      return undefined;
    default:
      return yield call;
  }
}

/** Runs `work` so that it blocks only in `poll`. */
export function* polled<Result>(work: Sys<Result>): Sys<Result> {
  let step = work.next();
  while (step.done !== true) {
    let value: unknown;
    try {
      value = mayBlock(step.value) ? yield* pollingCall(step.value) : yield step.value;
    } catch (error) {
      step = work.throw(error);
      continue;
    }
    step = work.next(value);
  }
  return step.value;
}

/** Runs `work`, and makes it fail with ETIMEDOUT wherever it still waits after `limitUs`. */
export function* within<Result>(limitUs: number, work: Sys<Result>): Sys<Result> {
  if (limitUs === Infinity) return yield* work;
  const untilUs = (yield* sys.clock()).monotonicUs + limitUs;
  const inner = polled(work);
  let step = inner.next();
  while (step.done !== true) {
    let value: unknown;
    try {
      value = step.value.call === 'poll' ? yield* pollUntil(untilUs, step.value) : yield step.value;
    } catch (error) {
      step = inner.throw(error);
      continue;
    }
    step = inner.next(value);
  }
  return step.value;
}

function* pollUntil(untilUs: number, { entries, timeoutUs }: Call<'poll'>): Sys<unknown> {
  const leftUs = Math.max(0, untilUs - (yield* sys.clock()).monotonicUs);
  if (timeoutUs !== undefined && timeoutUs <= leftUs) return yield* sys.poll(entries, timeoutUs);
  const ready = yield* sys.poll(entries, leftUs);
  if (ready.length === 0) throw new SysError('ETIMEDOUT');
  return ready;
}

/** Another thread may take what a poll announced, so the call is repeated until it succeeds. */
function* retried(call: Syscall, wait: () => Sys<unknown>): Sys<unknown> {
  for (;;) {
    try {
      return yield call;
    } catch (error) {
      if (!(error instanceof SysError) || error.errno !== 'EAGAIN') throw error;
    }
    yield* wait();
  }
}

function* finished(fd: number): Sys<unknown> {
  return yield* retried({ call: 'finish', fd }, function* () {
    const ready = yield* sys.attempt(sys.poll([{ fd, read: true }]));
    if (!(ready instanceof SysError)) return;
    yield* sys.close(fd);
    throw ready;
  });
}

function* written(call: Call<'write'>): Sys<number> {
  const { fd, data } = call;
  const wait = () => sys.poll([{ fd, write: true }]);
  let done = (yield* retried({ ...call, noWait: true }, wait)) as number;
  while (done < data.length) {
    const piece = data.subarray(done, done + PIECE_BYTES);
    done += (yield* retried({ call: 'write', fd, data: piece, noWait: true }, wait)) as number;
  }
  return done;
}

function* reaped(call: Call<'waitpid'>): Sys<unknown> {
  for (;;) {
    const status: unknown = yield { ...call, nohang: true };
    if (status !== undefined) return status;
    yield* finished(yield* sys.watchChild(call.pid));
  }
}
