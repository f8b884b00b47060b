import { expect, test } from 'vitest';
import { extract } from '../translations/extract.ts';
import { TABLES } from './lab-tables.ts';
import { parseListings } from './listing.ts';

/** The listings of labs a, b and so on. */
const listingsOf = (...texts: string[]) =>
  parseListings(texts.map((text, i) => ({ id: 'abc'[i]!, file: `${'abc'[i]}/listing.yml`, text })));

test.each([
  ['chaptre: Images', 'chaptre'],
  ['chapter:', 'at chapter'],
  ['chapter: A\nchapter: B', 'line 2'],
  ['icon: hard-drive', 'Lucide icon'],
  ['icon: createLucideIcon', 'Lucide icon'],
  ['errors:\n  - Error: no such image', 'at errors[0]'],
  ['real-limit:\n  step: one', 'why'],
  ['split-after: 2', 'needs sequel-of'],
  ['sequel-of: c', 'no other lab has the ID "c"'],
  ['sequel-of: b', 'no other lab has the ID "b"'],
])('%j is refused with the name of its file', (text, problem) => {
  expect(() => listingsOf('', text)).toThrow(/^b\/listing\.yml: /);
  expect(() => listingsOf('', text)).toThrow(problem);
});

test('a lab has at most one sequel', () => {
  expect(() => listingsOf('', 'sequel-of: a', 'sequel-of: a')).toThrow(
    'c/listing.yml: sequel-of: b/listing.yml names the same lab',
  );
});

test('a listing may be empty, or have a BOM and CRLF', () => {
  const listings = listingsOf('# Nothing\n', '\uFEFFchapter: A\r\n\r\nicon: Bug\r\n');
  expect([...listings.values()]).toEqual([{}, { chapter: 'A', icon: 'Bug' }]);
});

test('translators get the chapter and the limit as they are written', () => {
  const chapter = 'Use `${HOME}` in C:\\new';
  const listings = listingsOf(`chapter: ${chapter}\nreal-limit: { step: s, why: A, where: B }`);
  const sources = Object.entries(TABLES).map(([file, code]) => ({ file, text: code(listings) }));
  expect(extract(sources).map(({ key }) => key)).toEqual([chapter, 'A', 'B']);
});
