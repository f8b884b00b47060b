/** Recorded output of real Compose, stored in the repository so the tests can run without it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { fileURLToPath } from 'node:url';
import { Fingerprint } from '../../lib/base';
import { generateCase } from './generate';
import { ordinaryCases, type NamedCase } from './ordinary';

export const FOLDER = fileURLToPath(new URL('../../../e2e/recordings/compose', import.meta.url));
const FILE = `${FOLDER}/answers.json.gz`;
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

export function readAnswers(): Answers {
  return JSON.parse(gunzipSync(readFileSync(FILE)).toString()) as Answers;
}

export function writeAnswers(answers: Answers): void {
  writeFileSync(FILE, gzipSync(JSON.stringify(answers), { level: 9 }));
}
