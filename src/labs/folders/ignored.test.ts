import ignore from 'ignore';
import { expect, test } from 'vitest';
import { fc } from '../../testing/properties.ts';
import { IgnoreRules } from './ignored.ts';
import { PatternIndex } from './pattern-index.ts';

const textOf = (parts: readonly string[], maxLength: number) =>
  fc.array(fc.constantFrom(...parts), { minLength: 1, maxLength }).map((all) => all.join(''));
const LETTERS = ['a', 'A', 'b', 'ab', '.', 'é', 'É', 'ß', ' ', ']', '-'];
const SPECIAL = String.raw`/ / * * **/ ? [ ! \ [aA] [a-b] [!a] []a] [!]] [ß] [[:alpha:]]`.split(
  ' ',
);
const pattern = textOf([...LETTERS, ...SPECIAL], 5);
const path = fc
  .array(textOf([...LETTERS, '['], 3), { minLength: 1, maxLength: 3 })
  .map((names) => names.join('/'));
const paths = fc.array(fc.tuple(path, fc.boolean()), { minLength: 20, maxLength: 20 });

test('the index changes no result', () => {
  const lines = fc.array(fc.tuple(fc.constantFrom('/', '/**/', '!/', '!/**/'), pattern));
  const property = fc.property(lines, paths, (parts, asked) => {
    // With a name before it, a pattern is anchored as it is written.
    const patterns = parts.map(([start, rest]) => `${start.replace('/', '/top/')}${rest}`);
    const plain = ignore({ allowRelativePaths: true }).add(patterns);
    const rules = new IgnoreRules().with('', patterns.join('\n'));
    for (const [name, isFolder] of asked)
      expect(rules.ignores(`top/${name}`, isFolder)).toBe(
        plain.ignores(`top/${name}${isFolder ? '/' : ''}`),
      );
  });
  return fc.assert(property);
});

test.each([
  ['/**/gen#/*.o#', 'src/gen77/a.o77'],
  ['/src/**/*.o#x', 'src/a/B.O77X'],
  ['/**/*x#y*', 'src/ax77yb/c'],
  ['/**/[Dd]ebug#[[:alpha:]]?z/', 'debug77abz/a'],
  ['!/src/données#.txt', 'src/DONNÉES77.txt'],
])('a path is compared with few of 2,000 patterns such as %s', (shape, matched) => {
  const index = new PatternIndex(
    Array.from({ length: 2000 }, (_, i) => shape.replaceAll('#', String(i))),
  );
  expect(index.candidates('src/gen/debug/a.o')).toEqual([]);
  expect(index.candidates(matched)).toContain(77);
  expect(index.candidates(matched).length).toBeLessThan(3);
});

test('the last match decides, also among many patterns without literal text', () => {
  const many = Array.from({ length: 400 }, (_, i) => `[0-${i}]`).join('\n');
  const rules = new IgnoreRules().with('', `*.log\n!a*\n*.log\n${many}`).with('sub', '!b.log');
  const ignored = ['a.log', 'b.log', 'sub/b.log', 'sub/0', 'c'].filter((each) =>
    rules.ignores(each, false),
  );
  expect(ignored).toEqual(['a.log', 'b.log', 'sub/0']);
});
