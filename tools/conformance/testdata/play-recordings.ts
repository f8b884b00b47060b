/** Test runner for the recordings in one folder of `e2e/recordings`. Each file becomes a test. */
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { sample } from '../../../src/testing/sample.ts';
import { play, recordingsOf } from '../recordings.ts';

/** The largest file takes minutes on a busy machine. */
const PATIENCE = { timeout: 1_800_000 };

/** The gate's part of the recordings. */
interface Share {
  /** One in so many files. */
  readonly files?: number;
  /** Long files, of which the gate has one in so many cases instead. */
  readonly cases?: Readonly<Record<string, number>>;
  readonly tags?: string[];
}

export function playRecordings(
  kind: string,
  { files = 1, cases = {}, tags = [] }: Share = {},
): void {
  const long = recordingsOf(kind).filter((file) => basename(file) in cases);
  const others = recordingsOf(kind).filter((file) => !long.includes(file));
  const played = [...long, ...sample(others, files)];
  test.each(played.map((file) => [basename(file), file]))(
    `${kind} %s`,
    { ...PATIENCE, tags },
    async (name, file) => {
      const said: string[] = [];
      const result = await play(kind, file, {
        only: [],
        pick: (all) => (name in cases ? sample(all, cases[name]!) : [...all]),
        write: undefined,
        print: (line) => said.push(line),
      });
      expect(result?.news, said.join('\n').slice(0, 5_000)).toEqual([]);
      expect(result?.passed).toBeGreaterThan(0);
    },
  );
}
