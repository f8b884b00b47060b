/** Conformance tests against raw Engine API exchanges recorded from real engines. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('api', { files: 24 });
