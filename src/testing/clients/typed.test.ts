/** Lines that docker 28.5.2 and Compose were given at a served machine, typed by our own client. */
import { playRecordings } from '../oracle/testdata/play-recordings';

playRecordings('typed', { cases: 40 });
