/**
 * `__del__` of a program's own classes. Nothing counts references here: what can no longer be reached is looked
 * for before the program prints, which is when people can tell, and all that is left ends with the program.
 *
 * Knowingly different: objects in a cycle end as early as others; classes of packages are not finalized.
 */
import type { Sys } from '../../linux/kernel/index.ts';
import { Frame } from './frame.ts';
import { printTo } from './output.ts';
import { tracebackText } from './traceback.ts';
import { repr } from './text.ts';
import { PyFunction, Raised, lookup, type PyObject, type Value } from './values.ts';
import { LiveEntries } from './live-entries.ts';
import type { Vm } from './vm.ts';

/** So many times it is looked at every print; from then on at one in so many. */
const LOOKS = 100;

function reachable(vm: Vm, more: readonly Value[]): ReadonlySet<unknown> {
  const seen = new Set<unknown>([vm.mortal]);
  const pending: unknown[] = [vm.threads, vm.modules, vm.held, vm.handlers, more];
  while (pending.length > 0) {
    const next = pending.pop();
    if (typeof next !== 'object' || next === null || seen.has(next)) continue;
    if (Object.isFrozen(next) || ArrayBuffer.isView(next)) continue;
    seen.add(next);
    for (const part of partsOf(next)) if (typeof part === 'object') pending.push(part);
  }
  return seen;
}

function partsOf(v: object): Iterable<unknown> {
  if (v instanceof Frame)
    return [...Object.values(v).filter((part) => part !== v.stack), v.stack.slice(0, v.sp)];
  if (v instanceof LiveEntries) return [v.names];
  return v instanceof Map ? v.values() : Object.values(v);
}

/** `held`: what is in use though no frame has it. Without it, the program is over. */
export function* finalize(vm: Vm, held?: readonly Value[]): Sys<void> {
  const isInFrames = vm.canFork() && !vm.threads.some(({ isNested }) => isNested);
  if (held && (!isInFrames || (++vm.looks > LOOKS && vm.looks % LOOKS !== 0))) return;
  const alive = held && reachable(vm, held);
  const dead = vm.mortal.filter((each) => alive?.has(each) !== true);
  vm.mortal = vm.mortal.filter((each) => alive?.has(each) === true);
  for (const each of dead) yield* end(vm, each);
}

function* end(vm: Vm, dead: PyObject): Sys<void> {
  const method = lookup(dead.type, '__del__');
  if (!(method instanceof PyFunction)) return;
  try {
    yield* vm.call(method, [dead]);
  } catch (error) {
    if (!(error instanceof Raised)) throw error;
    const text = yield* tracebackText(vm, error.value);
    yield* printTo(vm, 'stderr', `Exception ignored in: ${yield* repr(vm, method)}\n${text}`);
  }
}
