/**
 * Programs whose calls nest as deeply as what people type: the recursion of `lib/base/descent.ts`, through which system
 * calls pass.
 */
import { down, flattened } from '../../lib/base';
import type { Sys } from './syscalls';

/** Goes on with `work` on a new stack. Only for what runs within `onDeepStack`. */
export const deeper: <R>(work: Sys<R>) => Sys<R> = down;

/** Calls within calls that are made on one stack. */
const STRIDE = 24;

/** The same for work that is `depth` calls deep: each so many of them there is a new stack. */
export function atDepth<R>(depth: number, work: Sys<R>): Sys<R> {
  return depth % STRIDE === 0 ? deeper(work) : work;
}

/** Runs a program in which `deeper` may be called. */
export const onDeepStack: <R>(program: Sys<R>) => Sys<R> = flattened;
