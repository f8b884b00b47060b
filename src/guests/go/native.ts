/** Functions of the library that are not written in Go. */
import type { Sys } from '../../linux/kernel/index.ts';
import type { Entered } from './call-any.ts';
import type { Vm } from './vm.ts';

/** Answers the result, or a list where there are several. */
export type Plain = (vm: Vm, ...args: never[]) => unknown;
export interface Native {
  readonly plain?: Plain;
  /** Makes system calls. */
  readonly waits?: (vm: Vm, ...args: never[]) => Sys<unknown>;
  /** Answers what is called in its place. */
  readonly enters?: (vm: Vm, ...args: never[]) => Entered;
  /** Puts the goroutine to sleep where it answers false. */
  readonly parks?: (vm: Vm, ...args: never[]) => boolean;
}
