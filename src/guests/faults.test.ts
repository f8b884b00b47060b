/**
 * Programs at random meet no fault of ours. More seeds: SEEDS=1000 FROM=1 npx vitest run src/guests/faults.test.ts
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runRandom } from './testdata/random-programs.ts';

interface Case {
  readonly code: string | readonly string[];
}
const read = (path: string) =>
  (JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8')) as readonly Case[]).map(
    ({ code }) => [code].flat().join('\n'),
  );
const SOURCES = {
  node: read('javascript/testdata/node-cases.json'),
  python: read('python/testdata/programs.json'),
};
const COUNT = Number(process.env['SEEDS'] ?? 12);
const FROM = Number(process.env['FROM'] ?? 1);

test.each(['node', 'python'] as const)(
  '%s',
  (guest) => {
    for (let seed = FROM; seed < FROM + COUNT; seed++) {
      const { program, faults } = runRandom(guest, seed, SOURCES[guest]);
      const told = faults.map(({ message, stack }) => `${message} ${stack}`).join('\n');
      expect(told, `seed ${seed}:\n${program}`).toBe('');
    }
  },
  600_000,
);
