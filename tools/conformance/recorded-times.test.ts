/** Conformance tests against a real swarm's timings for faults and services, and against real gossip. */
import { playRecordings } from './testdata/play-recordings.ts';

// Timing and gossip results are compared as distributions, measured over many seeds.
playRecordings('timing', { cases: { 'timing.json': 16 }, tags: ['slow'] });
playRecordings('gossip', { cases: { 'figures.json': 24 } });
