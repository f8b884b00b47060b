/** What an instruction does: nothing more, work that makes calls, or `DONE` when the run is over. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Frame } from './frame.ts';
import type { Answer } from './values.ts';
import type { Vm } from './vm.ts';

export const DONE: unique symbol = Symbol('done');
export type Work = Sys<Answer> | typeof DONE | undefined;
/** The compiler sees to it that each gets the argument that it expects. */
export type Handler = { run(vm: Vm, frame: Frame, arg: unknown): Work }['run'];
/** Instructions by name, each with the argument that it expects. */
export type Handlers = Readonly<Record<string, (vm: Vm, frame: Frame, arg: never) => Work>>;
