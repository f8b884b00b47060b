/** The same call for each of several containers: names on stdout, errors together at the end. */
import { type FlagSet } from '../../flags';
import type { Sys } from '../../../../linux/kernel';
import { orderAll, type Order, type Query } from '../../client';
import { CliError, failAll, messageOf } from '../../errors';
import { err, line } from '../../invocation';

export function* forEach(names: readonly string[], call: (name: string) => Sys<void>): Sys<void> {
  const failures: string[] = [];
  for (const name of names) {
    try {
      yield* call(name);
      yield* line(name);
    } catch (error) {
      failures.push(messageOf(error));
    }
  }
  failAll(failures);
}

/**
 * The same for all at the same time (docker/cli `parallelOperation`; differs: by more than 50 at once). A
 * name that is given twice is asked for twice, and the second may find the first under way.
 */
export function* together(names: readonly string[], order: (name: string) => Order): Sys<void> {
  const refusals = yield* orderAll(names.map(order));
  for (const [i, name] of names.entries()) if (!refusals[i]) yield* line(name);
  failAll(refusals.flatMap((refusal) => refusal?.message ?? []));
}

/** `start` and `rename` print each error where it happens and end with one of their own. */
export function* report(error: unknown): Sys<void> {
  if (!(error instanceof CliError)) throw error;
  yield* err(`${error.message}\n`);
}

/** How `stop` and `restart` end a container: by which signal, and how long they wait until they kill it. */
export function stopQuery(flags: FlagSet): Query {
  if (flags.changed('time') && flags.changed('timeout'))
    throw new CliError('conflicting options: cannot specify both --timeout and --time');
  const seconds = ['timeout', 'time'].find((name) => flags.changed(name));
  return {
    signal: flags.text('signal') || undefined,
    t: seconds === undefined ? undefined : flags.number(seconds),
  };
}
