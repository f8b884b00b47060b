/** The division of a span of time among others that may overlap. */
import type { Span } from '../../api/index.ts';

export interface Stretch {
  readonly startedAt: number;
  readonly endedAt: number;
}

export const endOf = ({ endedAt = Infinity }: Span): number => endedAt;
export const lengthOf = ({ startedAt, endedAt }: Stretch): number => endedAt - startedAt;

export const overlaps = (a: Span, b: Span): boolean =>
  a.startedAt < endOf(b) && b.startedAt < endOf(a);

/**
 * Gives each instant to the span that covers it and ends last, because whoever waits for several things waits for
 * the slowest. Returns the stretches that none covers.
 */
export function divide<T extends Span>(
  stretches: readonly Stretch[],
  spans: readonly T[],
  give: (span: T, stretch: Stretch) => void,
): Stretch[] {
  const sorted = spans.toSorted((a, b) => endOf(b) - endOf(a) || a.startedAt - b.startedAt);
  return stretches.flatMap((whole) => {
    const rest: Stretch[] = [];
    let reached = whole.endedAt;
    for (const span of sorted) {
      const startedAt = Math.max(span.startedAt, whole.startedAt);
      const endedAt = Math.min(endOf(span), reached);
      if (startedAt >= endedAt) continue;
      rest.push({ startedAt: endedAt, endedAt: reached });
      give(span, { startedAt, endedAt });
      reached = startedAt;
    }
    rest.push({ startedAt: whole.startedAt, endedAt: reached });
    return rest.filter((each) => lengthOf(each) > 0);
  });
}
