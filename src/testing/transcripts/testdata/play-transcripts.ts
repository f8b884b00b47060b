/** Test runner for the transcript tests in `e2e/transcripts`. Each file becomes a test. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTranscript } from '../transcript.ts';
import { playTranscript } from '../play.ts';

const FOLDER = join(import.meta.dirname, '../../../../e2e/transcripts');

/** A generous timeout for busy machines. A transcript normally takes a few seconds. */
const PATIENCE = { timeout: 900_000 };

/** Runs one shard (`part`, from 1 to `parts`). Each shard has its own test file, so the shards run in parallel. */
export function playTranscripts(part: number, parts: number): void {
  const names = readdirSync(FOLDER).filter((name) => name.endsWith('.txt'));
  for (const name of names.sort().filter((_, i) => i % parts === part - 1)) {
    const transcript = readTranscript(readFileSync(join(FOLDER, name), 'utf8'));
    test(name, { ...PATIENCE, tags: transcript.isSlow ? ['slow'] : [] }, async () => {
      const options = { settings: {}, folder: FOLDER, show: () => undefined };
      const { passed, failures } = await playTranscript(transcript, options);
      expect(failures.join('\n')).toBe('');
      expect(passed).toBeGreaterThan(0);
    });
  }
}
