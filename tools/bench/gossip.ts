/**
 * Benchmark of the CPU cost of gossip among idle members, including full state syncs, as a cluster grows. All
 * members share one timer queue, whose overhead alone makes the cost per member twice as high with a thousand
 * members as with ten.
 */
import { SECOND_US } from '../../src/lib/base/index.ts';
import { Crowd } from '../../src/cluster/gossip/index.ts';
import { cpuSeconds, effort, type Measurement } from './row.ts';

/** Cluster sizes to benchmark, each with a duration in virtual seconds that is long enough to measure. */
const SIZES = [
  [10, effort(20_000)],
  [100, effort(2_000)],
  [1000, effort(400)],
] as const;

export const measureGossip: Measurement = () => {
  let first: number | undefined;
  return SIZES.map(([members, seconds]) => {
    const crowd = new Crowd({ members, seed: 1 });
    crowd.run(10 * SECOND_US);
    const each = cpuSeconds(() => crowd.run(seconds * SECOND_US)) / (members * seconds);
    first ??= each;
    const us = (each * 1_000_000).toFixed(0);
    return {
      what: `Gossip, ${members.toLocaleString('en')} members (${us} us per member per second)`,
      value: `${(each / first).toFixed(2)} times the cost per member`,
      aim: members === SIZES[0][0] ? '' : 'under 3',
    };
  });
};
