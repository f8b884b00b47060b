/** Conformance tests against a real swarm's timings for faults and services, and against real gossip. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('timing', { cases: 24 });
playRecordings('gossip', { cases: 8 });
