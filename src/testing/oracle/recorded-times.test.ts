/** How long a real swarm took over faults and services, and what real members gossip. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('timing', { cases: 24 });
playRecordings('gossip', { cases: 8 });
