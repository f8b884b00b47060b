/**
 * Experiments without machines around them: many small runs of the protocol cores for a curve, and small models of
 * what Drydock has no whole of, such as other orchestrators.
 */
import { spreadRumor, watchBusyMembers } from './crowds';
import { timeSpreads } from './elections';

/** What the page can ask for; it runs in a worker of its own. */
export const laboratory = { spreadRumor, watchBusyMembers, timeSpreads };
export type Laboratory = typeof laboratory;

export {
  GIVEN_UP_MS,
  SCALES,
  SPREADS,
  timeElections,
  timeSpreads,
  type TimeoutRange,
} from './elections';
export type { BusyRun, FalseDeath, Rumor } from './crowds';
export { predictSpread } from '../../cluster/gossip';
export * from './control-loops';
export * from './runtimes';
