/** Tests of which tests `npm test` and `npm run check` select. */
import { readFileSync } from 'node:fs';
import { createFilter } from 'vite';
import { expect, test } from 'vitest';
import { LAYERS, MODULES } from '../layers.ts';
import { affectedBy } from './affected.ts';
import { skippedTests } from './platforms.ts';
import { quickTests } from './quick.ts';
import { unitTests } from './unit-tests.ts';

test('the quick tests exist, and cover every module', () => {
  const quick = quickTests();
  expect(unitTests()).toEqual(expect.arrayContaining(quick));
  const isCovered = (module: string) => quick.some((file) => file.startsWith(`src/${module}/`));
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

test.each([
  ['src/model/why/net/requests.ts', 'src/model/why/net/requests.test.ts'],
  ['src/cluster/raft/raft.ts', 'src/labs/built-in/play.test.ts'],
  ['src/guests/python/library/new.py', 'tools/packages/examples.test.ts'],
  ['src/labs/courses/new/course.md', 'src/bin/course/read-course.test.ts'],
  ['src/sim/loop/demos/content/99-new.md', 'src/host/inline/demos.test.ts'],
  ['src/i18n/locales/es/new.po', 'tools/translations/status.test.ts'],
  ['src/bin/serve/testdata/new.json', 'src/bin/serve/listen.test.ts'],
  ['src/ui/new.css', 'src/tidy.test.ts'],
  ['docs/tour.md', 'tools/manual/sources.test.ts'],
  ['e2e/golden/new/link.txt', 'src/testing/compatibility/saved-runs.test.ts'],
  ['e2e/recordings/api-29/new.json', 'tools/conformance/recorded-29.test.ts'],
])('a change to %s runs %s', (file, wanted) => {
  const { unit } = affectedBy([file]);
  expect(unit).toContain(wanted);
  expect(unit).not.toContain('src/testing/sample.test.ts');
});

test('a changed lab, transcript or browser test is played by itself', () => {
  const lab = 'src/labs/content/1-containers/03-volumes';
  const transcript = 'e2e/transcripts/curl.txt';
  const spec = 'e2e/own-project/try.spec.ts';
  expect(
    affectedBy([`${lab}/lab.md`, `${lab}/app.py`, transcript, spec, 'e2e/real/lab.spec.ts']),
  ).toEqual({
    unit: ['src/labs/built-in/lab.test.ts'],
    labs: [lab],
    transcripts: [transcript],
    browser: [spec],
  });
});
