/** Conformance tests against commands recorded on real Docker 28 engines. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('transcript-28', { files: 63 });
