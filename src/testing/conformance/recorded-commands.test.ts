/** Conformance tests against commands recorded on real engines and swarms. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('transcript', { files: 26 });
