/** Transcript tests: part 2 of e2e/transcripts. */
import { playTranscripts } from './testdata/play-transcripts.ts';

playTranscripts(2, 2);
