/**
 * Linearizability of one key whose writes all have different values, by Gibbons and Korach's test of zones.
 * A write and the reads of its value must take effect as one block, so it is enough to order the blocks.
 */
import type { StoreRequest } from '../../api/index.ts';

/** The time of a block. It must begin by `firstEnd`, and last at least until `lastStart`. */
interface Zone {
  firstEnd: number;
  lastStart: number;
}

type Request = Pick<StoreRequest, 'kind' | 'value' | 'sentAt' | 'endedAt' | 'isAnswered'>;

/** Reads must have an answer. A write without one may take effect at any later time. */
export function isLinearizable(requests: readonly Request[]): boolean {
  // The key is absent at first, as if a write had removed it.
  const zones = new Map<string | undefined, Zone>();
  zones.set(undefined, { firstEnd: -Infinity, lastStart: -Infinity });
  const writes = requests.filter(({ kind }) => kind === 'write');
  for (const { value, sentAt, endedAt, isAnswered } of writes)
    zones.set(value, { firstEnd: isAnswered ? endedAt : Infinity, lastStart: sentAt });
  for (const { kind, value, sentAt, endedAt } of requests) {
    if (kind === 'write') continue;
    const zone = zones.get(value);
    if (!zone || writes.some((write) => write.value === value && endedAt < write.sentAt))
      return false;
    zone.firstEnd = Math.min(zone.firstEnd, endedAt);
    zone.lastStart = Math.max(zone.lastStart, sentAt);
  }
  // If "must come before" has a cycle, it has one of two blocks.
  const precedes = (a: Zone, b: Zone) => a.firstEnd < b.lastStart;
  const all = [...zones.values()];
  return !all.some((a) => all.some((b) => a !== b && precedes(a, b) && precedes(b, a)));
}
