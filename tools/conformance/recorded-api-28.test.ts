/** Conformance tests against recorded exchanges with the Docker 28 Engine API. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('api-28', { files: 27 });
