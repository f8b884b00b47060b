/**
 * The Docker release that the running client simulates, available throughout the CLI. A command calls
 * `inRelease(TABLE)` to pick its release's value from a table of per-release behavior. Commands of several
 * clients interleave on one thread, so the release is set again each time a command resumes.
 */
import { OLDEST, valueIn, type ByRelease, type Release } from '../../api/versions/index.ts';
import type { Sys } from '../../linux/kernel/index.ts';

let running: Release = OLDEST;

/** Picks the value for the running client's Docker release from a table of per-release values. */
export function inRelease<T>(difference: ByRelease<T>): T {
  return valueIn(running, difference);
}

/** Calls a function as the client of the given release. */
export function withRelease<T>(release: Release, work: () => T): T {
  const before = running;
  running = release;
  try {
    return work();
  } finally {
    running = before;
  }
}

/** Runs a command as the client of the given release. */
export function* asRelease<T>(release: Release, command: Sys<T>): Sys<T> {
  const go = <R>(work: () => R): R => withRelease(release, work);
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
