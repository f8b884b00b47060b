/** What an instruction does: nothing more, work that makes calls, or `DONE` when the run is over. */
import type { Sys } from '../../linux/kernel';
import type { Frame } from './frame';
import type { Value } from './values';
import type { Vm } from './vm';

export const DONE: unique symbol = Symbol('done');
export type Work = Sys<Value> | typeof DONE | undefined;
/** The compiler sees to it that each gets the argument that it expects. */
export type Handler = (vm: Vm, f: Frame, arg: unknown) => Work;
/** Of work that leaves no value. */
export const NO_VALUE = undefined as unknown as Value;
