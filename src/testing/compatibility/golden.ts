/** Access to the data that users saved with earlier releases, which is in e2e/golden. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

export const goldenPath = (release: string, ...path: string[]): string =>
  join(import.meta.dirname, '../../../e2e/golden', release, ...path);

export const readGolden = (release: string, ...path: string[]): string =>
  readFileSync(goldenPath(release, ...path), 'utf8');

/** The folders of a release's saved runs. */
export const runsOf = (release: string): string[] =>
  readdirSync(goldenPath(release)).filter((name) => /^\d\d-/.test(name));

/** A run's `expected.json`, from 332bc3f9 on. */
interface ExpectedRun {
  readonly traceHash: string;
  /** Lines that each node's terminal printed. */
  readonly shows: Readonly<Record<string, readonly string[]>>;
  readonly moment?: { readonly caption: string };
  readonly lab?: {
    readonly title: string;
    readonly checks: readonly boolean[];
    /** The chosen answers, by the question's position in its step. */
    readonly given: Readonly<Record<number, readonly number[]>>;
    readonly done: readonly number[];
    readonly assisted: readonly number[];
  };
}

export const expectedOf = (release: string, run: string) =>
  JSON.parse(readGolden(release, run, 'expected.json')) as ExpectedRun;

export const PUZZLE_LINKS = JSON.parse(readGolden('490d5d50', 'puzzles.json')) as readonly {
  readonly link: string;
  readonly isSolved: boolean;
  readonly movesPlayed: number;
  readonly says: string;
}[];
