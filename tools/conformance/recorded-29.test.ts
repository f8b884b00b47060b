/** Conformance tests against the recordings of Docker 29, the default version. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('transcript-29', { files: 11 });
playRecordings('api-29', { files: 5 });
playRecordings('api-29-v1.55', { files: 3 });
