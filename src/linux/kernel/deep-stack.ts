/**
 * Stack-safe recursion for programs whose call depth depends on user input. This is the recursion of
 * `lib/base/descent.ts`, with system calls passing through.
 */
import { down, flattened } from '../../lib/base';
import type { Sys } from './syscalls';

/** Continues with `work` on a new stack. Only valid inside `onDeepStack`. */
export const deeper: <R>(work: Sys<R>) => Sys<R> = down;

/** Number of nested calls made on one stack. */
const STRIDE = 24;

/** Runs work that is `depth` calls deep, switching to a new stack at regular depth intervals. */
export function atDepth<R>(depth: number, work: Sys<R>): Sys<R> {
  return depth % STRIDE === 0 ? deeper(work) : work;
}

/** Runs a program in which `deeper` may be called. */
export const onDeepStack: <R>(program: Sys<R>) => Sys<R> = flattened;
