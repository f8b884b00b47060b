/** Conformance tests against real engines with a missing, damaged, old or foreign file in the swarm folder. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('swarm-folder', { cases: { 'worker.json': 16, 'lone.json': 16, 'three.json': 16 } });
