/**
 * Stack-safe recursion for programs whose call depth depends on user input. This is the recursion of
 * `lib/base/descent.ts`, with system calls passing through.
 */
import { down, flattened } from '../../lib/base/index.ts';
import type { Sys } from './syscalls.ts';

/**
 * Runs `work` on a fresh call stack, so that deep recursion can't overflow. Only valid inside `onDeepStack`.
 */
export const deeper: <R>(work: Sys<R>) => Sys<R> = down;

/** Number of nested calls after which recursion continues on a new stack. */
const STRIDE = 24;

/** Runs work that is `depth` calls deep, switching to a new stack at regular depth intervals. */
export function atDepth<R>(depth: number, work: Sys<R>): Sys<R> {
  return depth % STRIDE === 0 ? deeper(work) : work;
}

/** Runs a program so that it can recurse with `deeper` without overflowing the JavaScript stack. */
export const onDeepStack: <R>(program: Sys<R>) => Sys<R> = flattened;
