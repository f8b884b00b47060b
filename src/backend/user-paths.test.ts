import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, win32 } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { gitModeOf } from './snapshots/folder-tree.ts';
import { Included } from './snapshots/included.ts';
import { expandPatterns, isSamePath, isWithin, withSlashes } from './user-paths.ts';

test('only Windows separates names with backslashes', () => {
  expect(withSlashes('conf.d\\site.conf', win32)).toBe('conf.d/site.conf');
  expect(withSlashes('a\\b', posix)).toBe('a\\b');
});

test.each([
  ['C:\\Site', 'c:/site/Course', true],
  ['C:\\site\\', 'C:\\site', true],
  ['C:\\', 'C:\\course', true],
  ['\\\\server\\share', '\\\\SERVER\\share\\..notes', true],
  ['C:\\site', 'C:\\site-2', false],
  ['C:\\site', 'D:\\site\\course', false],
])('on Windows, %s contains %s: %s', (folder, path, expected) => {
  expect(isWithin(folder, path, win32)).toBe(expected);
});

test('only Windows ignores the case of a path', () => {
  expect(isSamePath('C:\\Grades.csv', 'c:/grades.csv', win32)).toBe(true);
  expect(isSamePath('/Grades.csv', '/grades.csv', posix)).toBe(false);
});

test('every file of a snapshot is executable on Windows, as in Docker’s build context', () => {
  expect([0o100666, 0o100444].map((mode) => gitModeOf(mode, win32))).toEqual(['100755', '100755']);
  expect([0o100644, 0o100744].map((mode) => gitModeOf(mode, posix))).toEqual(['100644', '100755']);
});

test('--include finds its folder in any spelling that Windows accepts', () => {
  const paths = ['.\\Work\\*\\dist\\', 'c:/users/ada/work/ben/.env', 'work\\eva\\.env'];
  const included = new Included(paths, 'C:\\Users\\ada', win32);
  const { own } = included.from('work\\Ben\\', (own) => ({ own, unmatched: [] }));
  expect(own).toEqual(['dist', '.env']);
  expect(included.optionFor('work\\Ben', 'web/dist')).toBe('--include work\\Ben\\web\\dist');
});

test('patterns are expanded as a Unix shell would', () => {
  const root = mkdtempSync(join(tmpdir(), 'drydock [1] '));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const name of ['ben', 'ada', '.git']) mkdirSync(join(root, name));
  const both = [join(root, 'ada'), join(root, 'ben')];
  expect(expandPatterns([`${root}\\*`], win32)).toEqual(both);
  expect(expandPatterns([join(root, 'b?n'), 'none-*', 'x'])).toEqual([both[1], 'none-*', 'x']);
});
