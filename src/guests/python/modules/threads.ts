/** The native half of threading: beginning threads, and waiting for each other without a gap. */
import { sys, type Sys } from '../../../linux/kernel';
import { toFloat } from '../arithmetic';
import { natives } from '../builtins';
import { raised } from '../classes';
import { NATIVE_MODULES } from '../importing';
import type { PyObject, Value } from '../values';
import type { Vm } from '../vm';

const LONG_US = 1e15;
const COUNT = '_count';

/** Each of them is looked at whenever another waits. */
const THREADS_MAX = 2000;

const countOf = (v: Value) => Number((v as PyObject).names.get(COUNT) ?? 0);

/** Waits until the condition holds; false when the time is over. Below 0 there is no limit. */
function* waitUntil(vm: Vm, holds: () => boolean, timeout: Value | undefined): Sys<boolean> {
  const seconds = timeout === undefined || timeout === null ? -1 : toFloat(timeout)!;
  const end = seconds < 0 ? Infinity : (yield* sys.clock()).monotonicUs + seconds * 1e6;
  while (!holds()) {
    if (seconds === 0) return false;
    const { monotonicUs } = yield* sys.clock();
    if (monotonicUs >= end) return false;
    const left = end === Infinity ? LONG_US : end - monotonicUs;
    yield* vm.wait(() => {
      vm.waitsFor = holds;
      return sys.sleep(Math.ceil(left));
    });
  }
  return true;
}

NATIVE_MODULES.set(
  '_thread',
  () =>
    new Map<string, Value>(
      natives(
        {
          get_ident: (vm) => vm.threadId,
          start: (vm, [fn, ...args]) => {
            if (vm.threads + vm.beginnings.length > THREADS_MAX)
              throw raised('RuntimeError', "can't start new thread");
            const id = vm.nextThread++;
            vm.beginnings.push({ id, fn: fn!, args });
            return id;
          },
          release: (_vm, [lock]) => {
            (lock as PyObject).names.set(COUNT, countOf(lock!) + 1);
            return null;
          },
        },
        {
          /** Takes one of what is counted. */
          *acquire(vm, [lock, timeout]) {
            const free = () => countOf(lock!) > 0;
            if (!(yield* waitUntil(vm, free, timeout))) return false;
            (lock as PyObject).names.set(COUNT, countOf(lock!) - 1);
            return true;
          },
          /** Until an attribute is true. */
          *wait(vm, [of, name, timeout]) {
            const { names } = of as PyObject;
            return yield* waitUntil(vm, () => names.get(name as string) === true, timeout);
          },
        },
      ),
    ),
);
