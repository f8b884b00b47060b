/** Conformance tests against recordings of real builders and layers. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('dockerfile', { files: 6 });
playRecordings('layers', { files: 3 });
