/** Transcript tests: part 1 of e2e/transcripts. */
import { playTranscripts } from './testdata/play-transcripts.ts';

playTranscripts(1, 2);
