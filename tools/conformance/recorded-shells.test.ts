/** Conformance tests against recordings of real shells and tools, and of etcd's Raft. */
import { playRecordings } from './testdata/play-recordings.ts';

playRecordings('shell', { files: 8 });
playRecordings('raft');
