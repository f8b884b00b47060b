/** Ranges mean what npm's `semver` 7 makes of them: which of these versions each admits was asked of it. */
import { expect, test } from 'vitest';
import { compareVersions, leastOf, satisfies } from './ranges.ts';

const VERSIONS =
  '0.0.3 0.1.2 0.2.0 1.0.0-alpha 1.0.0-beta.2 1.0.0 1.2.2 1.2.3-rc.1 1.2.3 1.3.0 2.0.0-0 2.0.0 2.1.0'.split(
    ' ',
  );

test.each([
  ['*', '0.0.3 0.1.2 0.2.0 1.0.0 1.2.2 1.2.3 1.3.0 2.0.0 2.1.0'],
  ['^1.2.3', '1.2.3 1.3.0'],
  ['^0.1', '0.1.2'],
  ['^0.0.3', '0.0.3'],
  ['~1.2', '1.2.2 1.2.3'],
  ['1.x', '1.0.0 1.2.2 1.2.3 1.3.0'],
  ['<=1.2', '0.0.3 0.1.2 0.2.0 1.0.0 1.2.2 1.2.3'],
  ['> 1.2', '1.3.0 2.0.0 2.1.0'],
  ['1.2.3 - 2', '1.2.3 1.3.0 2.0.0 2.1.0'],
  ['^1.0.0-alpha', '1.0.0-alpha 1.0.0-beta.2 1.0.0 1.2.2 1.2.3 1.3.0'],
  ['>=1.2.3-rc.0 <2', '1.2.3-rc.1 1.2.3 1.3.0'],
  ['1.2.2 || ^2.1', '1.2.2 2.1.0'],
  ['latest', ''],
])('%s', (range, found) => {
  expect(VERSIONS.filter((version) => satisfies(version, range)).join(' ')).toBe(found);
});

test('versions before a release are older than it', () => {
  expect([...VERSIONS].reverse().sort(compareVersions)).toEqual(VERSIONS);
});

test.each([
  ['^4.18.2', '4.18.2'],
  ['^3 || ^4.18.2', '4.18.2'],
  ['>1.2.3', '1.2.4'],
  ['~0.5', '0.5.0'],
  ['<2', undefined],
  ['*', undefined],
])('the lower bound of %s is %s', (range, least) => {
  expect(leastOf(range)).toBe(least);
});
