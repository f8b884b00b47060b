/** Plays the recordings of one kind, each file as a test. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { sample } from '../../sample';
import { play, recordingsOf } from '../recordings';

/** The largest file takes minutes on a busy machine. */
const PATIENCE = { timeout: 1_800_000 };

/** What plain `npm test` plays. */
export interface Share {
  /** One file in so many. */
  readonly files?: number;
  /** One case of each file in so many, for a kind that has few, long files. */
  readonly cases?: number;
  /** Replaces `cases` under `npm test -- --full`. Only for statistical runs. */
  readonly casesInFull?: number;
}

export function playRecordings(
  kind: string,
  { files = 1, cases = 1, casesInFull = 1 }: Share,
): void {
  const pathOf = (file: string) => `e2e/recordings/${kind}/${basename(file)}`;
  const played = sample(`recordings, ${kind}`, recordingsOf(kind), { oneIn: files, pathOf });
  test.each(played.map((file) => [basename(file), file]))(
    `${kind} %s`,
    PATIENCE,
    async (name, file) => {
      const said: string[] = [];
      const sampling = { oneIn: cases, oneInFull: casesInFull, pathOf: () => pathOf(file) };
      const result = await play(kind, file, {
        only: [],
        pick: (all) => sample(`recordings, ${kind}/${name}`, all, sampling),
        write: undefined,
        print: (line) => said.push(line),
      });
      expect(result?.news, said.join('\n').slice(0, 5_000)).toEqual([]);
      expect(result?.passed).toBeGreaterThan(0);
    },
  );
}
