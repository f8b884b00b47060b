/**
 * Tests that malformed Compose files are rejected with an error message, never with a JavaScript exception.
 * `SEEDS=1-5000 npx vitest run tools/compose/odd.test.ts` tries many more files.
 */
import { expect, test } from 'vitest';
import { RandomStream } from '../../src/lib/base/index.ts';
import { generateCase } from './generate.ts';
import { runConfig } from './run-config.ts';

const [FIRST = 1, LAST = 150] = (process.env['SEEDS'] ?? '1-150').split('-').map(Number);
const PIECES = [
  '\n',
  ' ',
  ':',
  ': ',
  '- ',
  '#',
  '"',
  "'",
  '[',
  ']',
  '{',
  '}',
  ',',
  '&a ',
  '*a',
  '|',
  '>',
  '!',
  '!!int ',
  '%',
  '\t',
  '? ',
  '---\n',
  '<<: ',
  '\\',
  '~',
  '$',
  '${',
  '1e999',
  '!reset ',
  '!override ',
  '__proto__',
  'constructor',
  'toString',
  'null',
  '99999999999999999999',
  '[]',
  '{}',
  '5',
  'true',
];

function disturbed(text: string, random: RandomStream): string {
  let out = text;
  for (let count = random.between(1, 4); count > 0; count--) {
    const at = random.below(out.length + 1);
    const lost = random.chance(1, 2) ? random.below(6) : 0;
    out = out.slice(0, at) + random.pick(PIECES) + out.slice(at + lost);
  }
  return out;
}

test('malformed projects are rejected with an error message', () => {
  for (let seed = FIRST; seed <= LAST; seed++) {
    const random = new RandomStream(seed, 'odd projects');
    const project = generateCase(seed);
    const files = Object.fromEntries(
      Object.entries(project.files).map(([name, text]) => [name, disturbed(text, random)]),
    );
    expect(() => runConfig({ ...project, files }), `seed ${seed}`).not.toThrow();
  }
});
