/** What is typed and what is seen: part 1 of e2e/conversations. */
import { playTranscripts } from './testdata/play-conversations';

playTranscripts(1, 2);
