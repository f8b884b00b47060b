/** The benchmarks of scale. `npm run bench -- scale` runs all parts, and `scale:PART` runs one. */
import type { Measurement } from './row.ts';
import { measureComponents } from './scale/components.ts';
import { measureScreen } from './scale/screen.ts';
import { measureRaftCommits } from './scale/raft.ts';
import { measureDay, measureRewind } from './scale/rewind.ts';
import { measureStartup } from './scale/startup.ts';
import { measureGrowth, measureLargest, measureThousand } from './scale/swarms.ts';
import { measureWebernetes } from './scale/webernetes.ts';
import { measureTraffic } from './scale/traffic.ts';

export const SCALE_PARTS: Readonly<Record<string, Measurement>> = {
  traffic: measureTraffic,
  thousand: measureThousand,
  growth: measureGrowth,
  largest: measureLargest,
  screen: measureScreen,
  webernetes: measureWebernetes,
  raft: measureRaftCommits,
  startup: measureStartup,
  rewind: measureRewind,
  day: measureDay,
  components: measureComponents,
};
