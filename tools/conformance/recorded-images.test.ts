/** Conformance tests against recordings of real builders and layers. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('dockerfile', { files: 3, tags: ['slow'] });
playRecordings('layers', { files: 3 });
