/**
 * Timeouts of Python's sockets (`sock_call_ex` in `Modules/socketmodule.c`). A socket, and each file that its
 * `makefile` returns, waits here: without limit, not at all, or until a deadline that signals don't move.
 */
import { SysError, sys, type PollEntry, type Sys } from '../../../linux/kernel/index.ts';
import { raised } from '../classes.ts';
import type { PyObject, Raised } from '../values.ts';
import type { Vm } from '../vm.ts';

/** A write is charged for all that it offers, so a long one is offered in pieces. */
const PIECE_BYTES = 2 ** 18;

export function timedOut(): Raised {
  const error = raised('TimeoutError', 'timed out');
  for (const name of ['errno', 'strerror', 'filename']) error.value.names.set(name, null);
  return error;
}

/** The socket's timeout in seconds. Undefined means none, and 0 means non-blocking. */
export const timeoutOf = (socket: PyObject) => socket.names.get('$timeout') as number | undefined;

/** A time limit that starts when it is first asked. */
export class Deadline {
  readonly seconds: number | undefined;
  private endUs: number | undefined;

  constructor(seconds: number | undefined) {
    this.seconds = seconds;
  }

  *leftUs(): Sys<number | undefined> {
    if (!this.seconds) return this.seconds;
    const { monotonicUs } = yield* sys.clock();
    this.endUs ??= monotonicUs + Math.ceil(this.seconds * 1e6);
    return Math.max(0, this.endUs - monotonicUs);
  }

  poll(vm: Vm, entries: readonly PollEntry[]): Sys<readonly PollEntry[]> {
    return vm.wait(() => this.pollOnce(entries));
  }

  private *pollOnce(entries: readonly PollEntry[]): Sys<readonly PollEntry[]> {
    return yield* sys.poll(entries, yield* this.leftUs());
  }

  /** Makes a call that blocks only if there is no limit, and repeats it whenever `entry` is ready. */
  *call<T>(vm: Vm, entry: PollEntry, make: (noWait: boolean) => Sys<T>): Sys<T> {
    if (this.seconds === undefined) return yield* vm.wait(() => make(false));
    if (this.seconds === 0) return yield* vm.wait(() => make(true));
    for (;;) {
      const result = yield* sys.attempt(make(true), 'EAGAIN');
      if (!(result instanceof SysError)) return result;
      if ((yield* this.poll(vm, [entry])).length === 0) throw timedOut();
    }
  }
}

export const receive = (vm: Vm, fd: number, seconds: number | undefined, max?: number) =>
  new Deadline(seconds).call(vm, { fd, read: true }, (noWait) =>
    noWait ? sys.readNow(fd, max) : sys.read(fd, max),
  );

/** Returns how much was sent. Without a limit, that is everything. */
export const send = (vm: Vm, fd: number, deadline: Deadline, data: Uint8Array) =>
  deadline.call(vm, { fd, write: true }, (noWait) =>
    noWait ? sys.writeNow(fd, data.subarray(0, PIECE_BYTES)) : sys.write(fd, data),
  );

/** The timeout covers the whole transfer. */
export function* sendAll(
  vm: Vm,
  fd: number,
  seconds: number | undefined,
  data: Uint8Array,
): Sys<void> {
  const deadline = new Deadline(seconds);
  for (let sent = 0; sent < data.length;)
    sent += yield* send(vm, fd, deadline, data.subarray(sent));
}
