/** Benchmarks of the page on a slow computer, and of the work that it does on a fast one. */
import { heapOverTime } from './laptop/heap';
import { firstPictures } from './laptop/starts';
import { slowedEightTimes, slowedFourTimes, slowedUnderLoad } from './laptop/waits';
import { workAtFullSpeed } from './laptop/work';
import type { Measurement } from './row';

export const LAPTOP_PARTS: Readonly<Record<string, Measurement>> = {
  slow: slowedFourTimes,
  slower: slowedEightTimes,
  load: slowedUnderLoad,
  work: workAtFullSpeed,
  starts: firstPictures,
  heap: heapOverTime,
};
