/** Raw exchanges with the Engine API of real engines. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('api', { files: 6 });
