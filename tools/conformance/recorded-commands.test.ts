/** Conformance tests against commands recorded on real engines and swarms. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('transcript', { files: 26 });
