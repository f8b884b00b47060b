/** Conformance tests against commands recorded on real Docker 28 engines. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('transcript-28', { files: 63 });
