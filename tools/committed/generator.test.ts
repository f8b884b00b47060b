/** Tests that generated files are current. The limits and the stills are checked with their other tests. */
import { expect, test } from 'vitest';
import { engineApiFiles } from './engine-api.ts';
import { figuresFiles, readResults } from './figures.ts';
import { staleMessages } from './generator.ts';
import { pipNamesFiles } from './pip-names.ts';
import { supportFiles } from './support.ts';
import { tablesFiles } from './tables.ts';

test.each([
  ['support', supportFiles],
  ['engine-api', engineApiFiles],
  ['tables', tablesFiles],
  ['pip-names', pipNamesFiles],
  ['gen:figures -- --no-measure', () => figuresFiles(readResults())],
])('the files of %s are up to date', (script, generate) => {
  expect(staleMessages(script, generate())).toEqual([]);
});

test('a changed or missing file is reported with its script', () => {
  expect(staleMessages('x', { 'README.md': '', 'no-such-file': '' })).toEqual([
    'README.md is out of date. Run: npm run gen -- x',
    'no-such-file is out of date. Run: npm run gen -- x',
  ]);
});

test('each figure is listed under the machine that measured it', () => {
  const page = figuresFiles({
    speed: { value: '12', machine: 'a laptop' },
    rewind: { value: '34 ms', machine: 'a server' },
  })['docs/reference/benchmarks.md']!;
  const tableOf = (caption: string) => page.split(`${caption}:\n\n`)[1]!.split('\n\n')[0]!;
  expect(tableOf('on a laptop')).toMatch(/\| 12 \| `npm run bench -- cluster` \|$/);
  expect(tableOf('on a server')).toMatch(/\| 34 ms \| `npm run bench -- scale:rewind` \|\n?$/);
  expect(tableOf('Not measured yet')).toContain('class:grading');
});
