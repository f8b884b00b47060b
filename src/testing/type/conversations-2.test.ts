/** What is typed and what is seen: part 2 of e2e/conversations. */
import { playTranscripts } from './testdata/play-conversations';

playTranscripts(2, 2);
