/**
 * Which release the running client is of, for all parts of it: a command asks `inRelease(DIFFERENCE)` and is
 * given what its release does. Commands of several clients take turns on one thread, so each of them is named
 * again whenever it goes on.
 */
import { OLDEST, valueIn, type ByRelease, type Release } from '../../api/versions';
import type { Sys } from '../../linux/kernel';

let running: Release = OLDEST;

/** What the running client does. */
export function inRelease<T>(difference: ByRelease<T>): T {
  return valueIn(running, difference);
}

/** A command as one of the client of that release. */
export function* asRelease<T>(release: Release, command: Sys<T>): Sys<T> {
  const go = <R>(on: () => R): R => {
    const before = running;
    running = release;
    try {
      return on();
    } finally {
      running = before;
    }
  };
  let step = go(() => command.next());
  while (!step.done) {
    let result: unknown;
    try {
      result = yield step.value;
    } catch (error) {
      step = go(() => command.throw(error));
      continue;
    }
    step = go(() => command.next(result as never));
  }
  return step.value;
}
