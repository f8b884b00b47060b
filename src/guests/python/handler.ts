/** What an instruction does: nothing more, work that makes calls, or `DONE` when the run is over. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Frame } from './frame.ts';
import type { Value } from './values.ts';
import type { Vm } from './vm.ts';

export const DONE: unique symbol = Symbol('done');
export type Work = Sys<Value> | typeof DONE | undefined;
/** The compiler sees to it that each gets the argument that it expects. */
export type Handler = (vm: Vm, f: Frame, arg: unknown) => Work;
/** Of work that leaves no value. */
export const NO_VALUE = undefined as unknown as Value;
