/** The timers that are running for broken or changing objects. */
import type { TimerFacts } from './wait-facts';

export const NO_TIMERS: readonly TimerFacts[] = [];

/** The timers of one node (by name), task, container or service. The one that acts next comes first. */
export const timersOn = (timers: readonly TimerFacts[] | undefined, id: string): TimerFacts[] =>
  (timers ?? NO_TIMERS).filter(({ on }) => on.id === id);
