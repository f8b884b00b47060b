/** The native half of threading: beginning threads, and waiting for each other without a gap. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { toFloat } from '../arithmetic.ts';
import { natives } from '../builtins.ts';
import { raised } from '../classes.ts';
import { NATIVE_MODULES } from '../importing.ts';
import { SLICES_PER_TURN, Thread } from '../thread.ts';
import { enterStrand, strandFor } from '../strands.ts';
import { PyList, type PyObject, type Value } from '../values.ts';
import type { Vm } from '../vm.ts';

const COUNT = '_count';

/** Each of them is looked at whenever another waits. */
const THREADS_MAX = 2000;

const countOf = (v: Value) => Number((v as PyObject).names.get(COUNT) ?? 0);

/** Waits until the condition holds; false when the time is over. Below 0 there is no limit. */
function* waitUntil(vm: Vm, holds: () => boolean, timeout: Value | undefined): Sys<boolean> {
  const seconds = timeout === undefined || timeout === null ? -1 : toFloat(timeout)!;
  let end: number | undefined;
  while (!holds()) {
    if (seconds === 0) return false;
    const now = seconds < 0 ? 0 : (yield* sys.clock()).monotonicUs;
    end ??= now + seconds * 1e6;
    if (seconds > 0 && now >= end) return false;
    vm.waitsFor = holds;
    const poll = sys.poll([], seconds < 0 ? undefined : Math.ceil(end - now));
    if ((yield* sys.attempt(poll, 'EINTR')) instanceof SysError) yield* vm.takeSignals();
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
          strand: (vm) => strandFor(vm),
          enter_strand: (vm, [strand]) => {
            enterStrand(vm, strand as number);
            return null;
          },
          start: (vm, [fn, ...args]) => {
            if (vm.threads.length > THREADS_MAX)
              throw raised('RuntimeError', "can't start new thread");
            // As with pthreads, the ID of a finished thread is used again.
            const used = new Set(vm.threads.map(({ id }) => id));
            let id = 1;
            while (used.has(id)) id++;
            vm.threads.push(new Thread(id, [fn!, args]));
            return id;
          },
          idents: (vm) => new PyList(vm.threads.map(({ id }) => id)),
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
          /** Ends a turn that is half used, so that the short piece of work that follows isn't interrupted. */
          *avoid_switch(vm) {
            if (vm.turnSlices > SLICES_PER_TURN / 2) yield* vm.wait(() => sys.sleep(0));
            return null;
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
