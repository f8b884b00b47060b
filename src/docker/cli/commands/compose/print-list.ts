/** List output as JSON or as a table (docker/compose: cmd/formatter/formatter.go). */
import { goQuote, tabulate } from '../../../../lib/go-compat/index.ts';
import type { Sys } from '../../../../linux/kernel/index.ts';
import { CliError } from '../../errors.ts';
import { line, out } from '../../invocation.ts';

/** Prints `items` as JSON, or `rows` as a table whose first row is the header. */
export function* printList(
  given: string,
  items: readonly unknown[] | null,
  rows: readonly (readonly string[])[],
): Sys<void> {
  const format = given.toLowerCase();
  if (format === 'json') yield* line(JSON.stringify(items));
  else if (['', 'table', 'pretty'].includes(format))
    yield* out(tabulate(rows.map((row) => `${row.join('\t')}\n`).join(''), 20, 3));
  else throw new CliError(`format value ${goQuote(given)} could not be parsed: parsing failed`);
}
