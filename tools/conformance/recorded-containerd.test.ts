/** Conformance tests against commands recorded on real Docker 28 engines with the containerd image store. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('transcript-28-containerd', { files: 18 });
