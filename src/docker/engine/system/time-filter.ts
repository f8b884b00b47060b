/**
 * The `until` filter of the prune routes (moby `getUntilFromPruneFilters`): a timestamp, or a duration before
 * now.
 */
import { filterValues, type Filters } from '../../../api/index.ts';
import { parseInstant } from '../../../lib/go-compat/index.ts';

/** Returns the filter's cutoff time in Unix microseconds, or undefined if the filter is not set. */
export function untilFilter(
  filters: Filters,
  nowUs: number,
): number | undefined | { readonly message: string } {
  const [text, ...more] = filterValues(filters, 'until');
  if (text === undefined) return undefined;
  if (more.length > 0) return { message: 'more than one until filter specified' };
  const instant = parseInstant(text, nowUs / 1_000_000);
  if ('message' in instant) return instant;
  return instant.seconds * 1_000_000 + Math.floor(instant.nanoseconds / 1000);
}
