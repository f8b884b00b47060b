/** Command lines on real engines of Docker 28. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('transcript-28', { files: 9 });
