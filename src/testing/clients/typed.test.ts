/** Replays with our own client the commands that docker 28.5.2 and Compose ran against a served node. */
import { playRecordings } from '../oracle/testdata/play-recordings';

playRecordings('typed', { cases: 40 });
