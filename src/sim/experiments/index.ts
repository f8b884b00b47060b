/**
 * Experiments that need no simulated nodes: many small runs of the protocol cores to plot a curve, and small
 * models of systems that Drydock does not fully simulate, such as other orchestrators.
 */
import { spreadRumor, watchBusyMembers } from './crowds.ts';
import { timeSpreads } from './elections.ts';

/**
 * The experiments that the page can run in its worker. Each lists its results so far, ending with the final one.
 */
export const laboratory = {
  spreadRumor: (members: number, seed: number) => [spreadRumor(members, seed)].values(),
  watchBusyMembers,
  timeSpreads,
};
export type Laboratory = typeof laboratory;

export {
  GIVEN_UP_MS,
  SCALES,
  SPREADS,
  timeElections,
  timeSpreads,
  type TimeoutRange,
} from './elections.ts';
export { inSlices } from './slices.ts';
export type { BusyRun, Rumor } from './crowds.ts';
export { predictSpread } from '../../cluster/gossip/index.ts';
export * from './control-loops/index.ts';
export * from './runtimes.ts';
