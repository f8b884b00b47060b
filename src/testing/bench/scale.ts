/** The benchmarks of scale. `npm run bench -- scale` runs all parts, and `scale:PART` runs one. */
import { spread, type Measurement } from './row';
import { measureComponents } from './scale/components';
import { measureScreen } from './scale/screen';
import { measureRaftCommits } from './scale/raft';
import { measureDay, measureRewind } from './scale/rewind';
import { measureStartup } from './scale/startup';
import { measureGrowth, measureLargest } from './scale/swarms';
import { measureWebernetes } from './scale/webernetes';
import { trafficSamples } from './traffic';

export const SCALE_PARTS: Readonly<Record<string, Measurement>> = {
  // Traffic runs first, so that the garbage of other parts doesn't count toward its CPU time.
  traffic: () => [
    {
      what: 'requests through the mesh to nginx per CPU second',
      value: spread(trafficSamples()),
      aim: '3,000 or more',
    },
  ],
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
