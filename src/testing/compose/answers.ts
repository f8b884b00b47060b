/** The answers that the real program gave, kept in the repository; they are played without it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { fileURLToPath } from 'node:url';
import { Fingerprint } from '../../lib/base';
import { generateCase } from './generate';
import { ordinaryCases, type NamedCase } from './ordinary';

export const FOLDER = fileURLToPath(new URL('../../../e2e/recordings/compose', import.meta.url));
const FILE = `${FOLDER}/answers.json.gz`;
/** Generated files whose answers are kept. */
const GENERATED = 400;

export interface Answers {
  readonly program: string;
  /** By name and contents of a case, all answers that were seen: some come out of Go's random order. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
}

export function generated(from: number, count: number): NamedCase[] {
  return Array.from({ length: count }, (_item, at) => ({
    name: `generated ${from + at}`,
    ...generateCase(from + at),
  }));
}

export const allCases = (): NamedCase[] => [...ordinaryCases(FOLDER), ...generated(1, GENERATED)];

/** A changed case has no answer. */
export function keyOf({ name, ...test }: NamedCase): string {
  return `${name} ${new Fingerprint().text(JSON.stringify(test)).digest32()}`;
}

export function readAnswers(): Answers {
  return JSON.parse(gunzipSync(readFileSync(FILE)).toString()) as Answers;
}

export function writeAnswers(answers: Answers): void {
  writeFileSync(FILE, gzipSync(JSON.stringify(answers), { level: 9 }));
}
