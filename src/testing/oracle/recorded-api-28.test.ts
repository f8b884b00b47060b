/** Exchanges with the Engine API of Docker 28. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('api-28', { files: 9 });
