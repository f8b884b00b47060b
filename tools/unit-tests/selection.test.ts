/** Tests of which tests `npm test` selects. */
import { readFileSync } from 'node:fs';
import { createFilter } from 'vite';
import { expect, test } from 'vitest';
import { LAYERS, MODULES } from '../layers.ts';
import { skippedTests } from './platforms.ts';
import { quickTests, unitTests } from './quick.ts';

test('the quick tests exist, and cover every module', () => {
  const quick = quickTests();
  expect(unitTests()).toEqual(expect.arrayContaining(quick));
  const isCovered = (module: string) =>
    quick.some((file) => file.replace(/^src\//, '').startsWith(`${module}/`));
  expect([...LAYERS.flat(), ...Object.keys(MODULES)].filter((each) => !isCovered(each))).toEqual(
    [],
  );
});

/** Programs other than Node, Git and Python, symbolic links, file modes, user IDs and Unix sockets. */
const NEEDS_UNIX =
  /\b(spawn|execFile)(Sync)?\(\s*'(?!git'|python3')|\bexecSync\(|\b(symlink|chmod)Sync\(|process\.getuid\b|\.listen\([\w.]*socket/;

test('the quick tests that need Unix are skipped on other systems, and none on Linux', () => {
  const needUnix = quickTests().filter((file) => NEEDS_UNIX.test(readFileSync(file, 'utf8')));
  const skipped = skippedTests('win32').flatMap(({ files }) => files);
  const runs = createFilter([], skipped, { resolve: false });
  expect(needUnix).not.toEqual([]);
  expect(needUnix.filter(runs)).toEqual([]);
  expect(runs('src/backend/static-files.test.ts')).toBe(true);
  expect(skippedTests('linux')).toEqual([]);
});

test('the names of the quick tests fit on a Windows command line', () => {
  expect(quickTests().join(' ').length).toBeLessThan(30_000);
});
