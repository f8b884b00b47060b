/** What an instruction does: on the registers of its frame, with its four operands. */
import type { OpName } from './code.ts';
import type { Frame } from './goroutine.ts';
import type { Outcome, Vm } from './vm.ts';

export type Handler = (vm: Vm, frame: Frame, a: number, b: number, c: number, d: number) => Outcome;
export type Handlers = Partial<Record<OpName, Handler>>;
