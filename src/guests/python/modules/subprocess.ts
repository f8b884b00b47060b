/** The modules subprocess and, below it, `_process`: children with pipes (`Modules/_posixsubprocess.c`). */
import { NO_BYTES, concatBytes } from '../../../lib/base/index.ts';
import {
  SysError,
  signalNumber,
  sys,
  type PollEntry,
  type Sys,
} from '../../../linux/kernel/index.ts';
import { toFloat } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import { plain } from '../classes.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { PyDict, PyList, PyTuple, tuple, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';
import { environmentOf } from './environ.ts';
import { fileOn } from './files.ts';
import { identityOf } from './posix.ts';
import { about } from './system.ts';

const words = (v: Value | undefined) => (v as PyList).items.map((word) => String(word as string));

function* start(vm: Vm, [path, args, fds, cwd, env, who]: readonly Value[]): Sys<Value> {
  const given = env === undefined || env === null ? undefined : plain(env);
  const own = given instanceof PyDict ? [...given.entries.values()] : undefined;
  const options = {
    path: path as string,
    argv: words(args),
    env: own ? (Object.fromEntries(own) as Record<string, string>) : environmentOf(vm),
    fds: (fds as PyTuple).items.map((fd, at) => [at, fd as number] as const),
    ...(typeof cwd === 'string' ? { cwd } : {}),
    ...(who instanceof PyTuple && { identity: identityOf(who.items) }),
  };
  return yield* about(vm, path!, () => sys.spawn(options));
}

/** The exit code, or minus the signal; None if it still runs when the time is up. */
function* reap(vm: Vm, [pid, seconds]: readonly Value[]): Sys<Value> {
  const limit = seconds === undefined || seconds === null ? Infinity : toFloat(seconds)! * 1e6;
  const until = (yield* sys.clock()).monotonicUs + limit;
  for (let pause = 500; ; pause = Math.min(pause * 2, 50_000)) {
    const status =
      limit === Infinity
        ? yield* vm.wait(() => sys.waitpid(pid as number))
        : yield* sys.waitpidNow(pid as number);
    if (status?.exitCode !== undefined) return status.exitCode;
    if (status) return -signalNumber(status.termSignal!);
    const left = until - (yield* sys.clock()).monotonicUs;
    if (left <= 0) return null;
    yield* vm.wait(() => sys.sleep(Math.min(pause, left)));
  }
}

/** So much a pipe takes at once that is ready for writing. */
const PIPE_BUF = 4096;

/**
 * All that comes from those pipes, in turn as it comes, while the input goes into another: a child may
 * not read on before its output is taken. Returns whether it ended in time, and the output.
 */
function* gather(vm: Vm, [fds, seconds, into, input, close]: readonly Value[]): Sys<Value> {
  const parts = new Map((fds as PyList).items.map((fd) => [fd as number, [] as Uint8Array[]]));
  const open = new Set(parts.keys());
  const limit = seconds === undefined || seconds === null ? undefined : toFloat(seconds)! * 1e6;
  const until = (yield* sys.clock()).monotonicUs + (limit ?? 0);
  let rest = typeof into === 'number' ? (input as Uint8Array) : undefined;
  for (;;) {
    if (rest?.length === 0) {
      yield* vm.call(close!, []);
      rest = undefined;
    }
    if (open.size === 0 && !rest) break;
    const left = limit === undefined ? undefined : until - (yield* sys.clock()).monotonicUs;
    if (left !== undefined && left <= 0) break;
    const entries: PollEntry[] = [...open].map((fd) => ({ fd, read: true }));
    if (rest) entries.push({ fd: into as number, write: true });
    for (const { fd, write } of yield* vm.wait(() => sys.poll(entries, left))) {
      if (write === true) rest = yield* feed(vm, fd, rest!);
      else {
        const part = yield* vm.wait(() => sys.read(fd));
        if (part.length === 0) open.delete(fd);
        else parts.get(fd)!.push(part);
      }
    }
  }
  const output = new PyList([...parts.values()].map((each) => concatBytes(each)));
  return tuple(open.size === 0 && !rest, output);
}

/** Writes what fits; answers what is left, and that is nothing where nobody reads. */
function* feed(vm: Vm, fd: number, data: Uint8Array): Sys<Uint8Array> {
  const error = yield* sys.attempt(
    vm.wait(() => sys.write(fd, data.subarray(0, PIPE_BUF))),
    'EPIPE',
  );
  return error instanceof SysError ? NO_BYTES : data.subarray(PIPE_BUF);
}

NATIVE_MODULES.set(
  '_process',
  () =>
    new Map<string, Value>(
      natives(
        {},
        {
          start,
          reap,
          gather,
          *pipe() {
            return tuple(...(yield* sys.pipe()));
          },
          *null() {
            return yield* sys.open('/dev/null', { read: true, write: true });
          },
          *close(_vm, [fd]) {
            yield* sys.close(fd as number);
            return null;
          },
          *file(vm, [fd, mode]) {
            return fileOn(vm, fd as number, fd!, mode as string);
          },
        },
      ),
    ),
);
