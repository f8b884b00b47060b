/** What real shells and tools answered, and etcd's raft. */
import { playRecordings } from './testdata/play-recordings';

playRecordings('shell', { files: 6 });
playRecordings('raft', { files: 3 });
