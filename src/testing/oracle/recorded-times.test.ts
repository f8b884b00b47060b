/** Conformance tests against a real swarm's timings for faults and services, and against real gossip. */
import { playRecordings } from './testdata/play-recordings';

// Both are compared as distributions, measured over many seeds.
playRecordings('timing', { cases: 24, casesInFull: 3 });
playRecordings('gossip', { cases: 8, casesInFull: 3 });
