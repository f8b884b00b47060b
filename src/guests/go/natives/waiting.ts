/** Of `sync`: goroutines that wait for each other. */
import type { Goroutine } from '../goroutine.ts';
import type { Native } from '../native.ts';
import { FatalError } from '../values.ts';
import { makeTrace } from '../trace.ts';
import type { Vm } from '../vm.ts';

interface Waiting {
  readonly goroutine: Goroutine;
  readonly turn: number;
}
/** A `queue` of the library: its one field. */
type Queue = [waiting: Waiting[] | null];

export const WAITING: Readonly<Record<string, Native>> = {
  'sync.wait': {
    parks: (vm: Vm, queue: Queue, why: string) => {
      const { current: goroutine } = vm;
      (queue[0] ??= []).push({ goroutine, turn: goroutine.turn });
      vm.park(why);
      return false;
    },
  },
  'sync.wake': {
    plain: (vm: Vm, queue: Queue) => {
      const next = queue[0]?.shift();
      if (next) vm.ready(next.goroutine);
      return next !== undefined;
    },
  },
  'sync.fatal': {
    plain: (vm: Vm, text: string) => {
      const trace = makeTrace(vm.program, vm.current, false);
      throw new FatalError(`fatal error: ${text}\n\n${trace}`);
    },
  },
};
