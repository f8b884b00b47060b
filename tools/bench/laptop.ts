/** Benchmarks of the page on a slow computer, and of the work that it does on a fast one. */
import { heapOverTime } from './laptop/heap.ts';
import { firstPictures } from './laptop/starts.ts';
import { slowedEightTimes, slowedFourTimes, slowedUnderLoad } from './laptop/waits.ts';
import { workAtFullSpeed } from './laptop/work.ts';
import type { Measurement } from './row.ts';

export const LAPTOP_PARTS: Readonly<Record<string, Measurement>> = {
  // The scenes behind the manual's figures are parts of their own, so that those are quick to repeat.
  gossip: () => slowedFourTimes(['gossip']),
  idle: () => workAtFullSpeed(['idle']),
  slow: () => slowedFourTimes(['home', 'lab', 'idle', 'overview', 'raft', 'update']),
  slower: slowedEightTimes,
  load: slowedUnderLoad,
  work: () => workAtFullSpeed(['gossip', 'update']),
  starts: firstPictures,
  heap: heapOverTime,
};
