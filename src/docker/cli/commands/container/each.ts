/**
 * Helpers that run one call for each of several containers. Names go to stdout, and errors are reported
 * together at the end.
 */
import { type FlagSet } from '../../flags.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { orderAll, type Order, type Query } from '../../client.ts';
import { CliError, failAll, messageOf } from '../../errors.ts';
import { err, line } from '../../invocation.ts';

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
 * Sends one API request per container, all concurrently (docker/cli `parallelOperation`, but without its
 * limit of 50 at once). A name given twice is requested twice, and the second request may find the first
 * still in progress.
 */
export function* together(names: readonly string[], order: (name: string) => Order): Sys<void> {
  const refusals = yield* orderAll(names.map(order));
  for (const [i, name] of names.entries()) if (!refusals[i]) yield* line(name);
  failAll(refusals.flatMap((refusal) => refusal?.message ?? []));
}

/** `start` and `rename` print each error as it happens and finish with a summary error. */
export function* report(error: unknown): Sys<void> {
  if (!(error instanceof CliError)) throw error;
  yield* err(`${error.message}\n`);
}

/** Query for `stop` and `restart`: the signal to send, and the timeout before the container is killed. */
export function stopQuery(flags: FlagSet): Query {
  if (flags.changed('time') && flags.changed('timeout'))
    throw new CliError('conflicting options: cannot specify both --timeout and --time');
  const seconds = ['timeout', 'time'].find((name) => flags.changed(name));
  return {
    signal: flags.text('signal') || undefined,
    t: seconds === undefined ? undefined : flags.number(seconds),
  };
}
