/** A lock for each module that is being imported, so that other threads wait for all of it (`_ModuleLock`). */
import type { Sys } from '../../linux/kernel/index.ts';
import { OBJECT } from './classes.ts';
import { PyObject } from './values.ts';
import type { Vm } from './vm.ts';

const RELEASED = 'released';

class ImportLocks {
  private readonly locks = new Map<string, { readonly owner: number; readonly event: PyObject }>();
  /** The module that each thread waits for. */
  private readonly wanted = new Map<number, string>();

  /** Whether `thread` has to wait. If that would be a deadlock, it gets the unfinished module instead. */
  blocks(name: string, thread: number): boolean {
    let lock = this.locks.get(name);
    if (!lock) return false;
    while (lock && lock.owner !== thread) lock = this.locks.get(this.wanted.get(lock.owner) ?? '');
    return !lock;
  }

  /** `wait` suspends the thread until an attribute of an object is true. */
  *waiting(
    name: string,
    thread: number,
    wait: (event: PyObject, flag: string) => Sys<unknown>,
  ): Sys<void> {
    this.wanted.set(thread, name);
    try {
      yield* wait(this.locks.get(name)!.event, RELEASED);
    } finally {
      this.wanted.delete(thread);
    }
  }

  *holding<T>(name: string, thread: number, work: Sys<T>): Sys<T> {
    if (this.locks.has(name)) return yield* work;
    const event = new PyObject(OBJECT);
    this.locks.set(name, { owner: thread, event });
    try {
      return yield* work;
    } finally {
      this.locks.delete(name);
      event.names.set(RELEASED, true);
    }
  }
}

export function importLocksOf(vm: Vm): ImportLocks {
  let locks = vm.held.get('import locks') as ImportLocks | undefined;
  if (!locks) vm.held.set('import locks', (locks = new ImportLocks()));
  return locks;
}
