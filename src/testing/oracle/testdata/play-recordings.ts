/** Test runner for the recordings in one folder of `e2e/recordings`. Each file becomes a test. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { sample } from '../../sample';
import { play, recordingsOf } from '../recordings';

/** The largest file takes minutes on a busy machine. */
const PATIENCE = { timeout: 1_800_000 };

/** The gate's part of the recordings: one in so many files or, for a folder with a few long files, cases. */
type Share = { readonly files: number } | { readonly cases: number };

export function playRecordings(kind: string, share: Share = { files: 1 }): void {
  const played = 'files' in share ? sample(recordingsOf(kind), share.files) : recordingsOf(kind);
  test.each(played.map((file) => [basename(file), file]))(
    `${kind} %s`,
    PATIENCE,
    async (_name, file) => {
      const said: string[] = [];
      const result = await play(kind, file, {
        only: [],
        pick: (all) => ('cases' in share ? sample(all, share.cases) : [...all]),
        write: undefined,
        print: (line) => said.push(line),
      });
      expect(result?.news, said.join('\n').slice(0, 5_000)).toEqual([]);
      expect(result?.passed).toBeGreaterThan(0);
    },
  );
}
