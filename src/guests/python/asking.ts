/**
 * Containers of our own code ask a program's objects whether they are equal, and for their hashes, in the middle
 * of plain functions. So the machine whose code runs is known here: it runs such a method at once.
 */
import { typeError } from './classes.ts';
import type { Value } from './values.ts';

interface Asked {
  callNow(fn: Value, args: readonly Value[]): Value;
  idOf(v: Value): number;
}
let running: Asked | undefined;

export function setRunning(machine: Asked): void {
  running = machine;
}

export function askNow(fn: Value, args: readonly Value[]): Value {
  if (!running)
    throw typeError(
      'not simulated: calling __hash__ or __eq__ of a dictionary key before the program starts',
    );
  return running.callNow(fn, args);
}

export const idNow = (v: Value): number => running!.idOf(v);
