/** The division of a request's time among its calls. */
import { groupBy } from '../cluster/groups.ts';
import type { CallRow, LongestWait } from './facts.ts';
import { inOrder } from './records.ts';

interface Span {
  readonly startedAt: number;
  readonly endedAt: number | undefined;
}

/** The time within `outer` during which at least one of the spans lasts. */
function covered(spans: readonly Span[], outer: Span, now: number): number {
  let total = 0;
  let reached = outer.startedAt;
  for (const { startedAt, endedAt = now } of inOrder(spans)) {
    const end = Math.min(endedAt, outer.endedAt ?? now);
    total += Math.max(0, end - Math.max(startedAt, reached));
    reached = Math.max(reached, end);
  }
  return total;
}

const largest = <T>(items: readonly T[], sizeOf: (item: T) => number): T =>
  items.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a));

/** `rows` are in depth-first order. A call counts only while everything above it waits. */
export function longestWait(
  rows: readonly CallRow[],
  during: readonly CallRow[],
  now: number,
): LongestWait {
  const children = groupBy(rows.slice(1), ({ parent }) => parent);
  const ends = new Map<string | undefined, number>();
  const parts = rows.map((row) => {
    const endedAt = Math.min(row.endedAt ?? now, ends.get(row.parent) ?? now);
    ends.set(row.id, endedAt);
    const span = { startedAt: row.startedAt, endedAt };
    const own = endedAt - row.startedAt - covered(children.get(row.id) ?? [], span, now);
    return { row, ...span, us: Math.max(0, own) };
  });
  const pairs = groupBy(parts, ({ row }) => `${row.from?.name} ${row.to?.name ?? row.target}`);
  // Calls that overlap take their time only once.
  const timeOf = (pair: typeof parts) =>
    Math.min(
      pair.reduce((sum, { us }) => sum + us, 0),
      covered(pair, rows[0]!, now),
    );
  const longest = largest([...pairs.values()], timeOf);
  const { row, us, ...span } = largest(longest, (part) => part.us);
  const others = during.filter(
    ({ from }) => from?.name === row.to?.name && from?.node === row.to?.node,
  );
  const isBusy = us > 0 && 2 * covered(others, span, now) >= us;
  return {
    row,
    share: timeOf(longest) / Math.max(1, parts[0]!.endedAt - parts[0]!.startedAt),
    meanwhile: isBusy ? largest(others, (other) => covered([other], span, now)) : undefined,
  };
}
