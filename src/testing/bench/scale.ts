/** The benchmarks of scale. `npm run bench -- scale` runs all parts, and `scale:PART` runs one. */
import type { Measurement } from './row';
import { measureComponents } from './scale/components';
import { measureScreen } from './scale/screen';
import { measureGrowth, measureLargest } from './scale/swarms';

export const SCALE_PARTS: Readonly<Record<string, Measurement>> = {
  growth: measureGrowth,
  largest: measureLargest,
  screen: measureScreen,
  components: measureComponents,
};
