/** Command lines on real engines of Docker 28 with the containerd image store. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('transcript-28-containerd', { files: 18 });
