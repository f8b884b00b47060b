/** Recorded output of real Compose, stored in the repository so the tests can run without it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { fileURLToPath } from 'node:url';
import { Fingerprint } from '../../src/lib/base/index.ts';
import { generateCase } from './generate.ts';
import { ordinaryCases, type NamedCase } from './ordinary.ts';

export const FOLDER = fileURLToPath(new URL('../../e2e/recordings/compose', import.meta.url));
/** The recording of the Compose version that each Docker release comes with. */
const FILES = { '28': `${FOLDER}/answers.json.gz`, '29': `${FOLDER}/answers-5.json.gz` };
export type RecordedRelease = keyof typeof FILES;
/** Number of randomly generated Compose files for which real Compose's output is recorded. */
const GENERATED = 400;

export interface Answers {
  readonly program: string;
  /**
   * All observed outputs, keyed by a case's name and contents; Go's random map order gives some cases
   * several.
   */
  readonly answers: Readonly<Record<string, readonly string[]>>;
}

export function generated(from: number, count: number): NamedCase[] {
  return Array.from({ length: count }, (_item, at) => ({
    name: `generated ${from + at}`,
    ...generateCase(from + at),
  }));
}

export const allCases = (): NamedCase[] => [...ordinaryCases(FOLDER), ...generated(1, GENERATED)];

/**
 * The key under which a test case's recorded output is stored. It includes a hash of the case, so a changed
 * case has no recorded output.
 */
export function keyOf({ name, ...test }: NamedCase): string {
  return `${name} ${new Fingerprint().text(JSON.stringify(test)).digest32()}`;
}

export function readAnswers(release: RecordedRelease): Answers {
  return JSON.parse(gunzipSync(readFileSync(FILES[release])).toString()) as Answers;
}

export function writeAnswers(release: RecordedRelease, answers: Answers): void {
  writeFileSync(FILES[release], gzipSync(JSON.stringify(answers), { level: 9 }));
}
