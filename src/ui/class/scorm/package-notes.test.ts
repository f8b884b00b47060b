import { expect, test } from 'vitest';
import { hasSolutions, studentFiles } from '../../../labs/class/index.ts';
import { SMALL_EXAM, examOf } from '../../../testing/class/small-exam.ts';
import type { Needs } from './measure-needs.ts';
import { siteFiles, writtenFiles } from './package-files.ts';
import { packageNotes } from './package-notes.ts';

const APP = { source: 'image', name: 'school/app:1', branch: '', file: 'a.pack' } as const;
const NEEDS: Needs = {
  parts: new Set(),
  packs: new Set(),
  snapshots: new Set([APP]),
  unsolved: [],
};

test("a package has the site's snapshots that its labs need, and says so", () => {
  const plan = { page: '', launcher: '', files: [], parts: {}, labs: [], translations: [] };
  const paths = siteFiles(plan, NEEDS);
  expect(paths).toEqual(['snapshots/a.pack']);
  const written = writtenFiles(examOf(SMALL_EXAM, [0, 1]), plan, paths, NEEDS.snapshots);
  expect(JSON.parse(written['snapshots/index.json']!)).toEqual([APP]);
  expect(packageNotes(NEEDS)).toEqual(['It includes school/app:1.']);
});

const FILES = [['lab.md', SMALL_EXAM]] as const;

test.each([
  [FILES, ['school/db'], '“A” uses school/db, which this site and the package lack'],
  [FILES, [], '“A” has no solution that passes'],
  [studentFiles(FILES), [], 'This copy of “A” has no solutions'],
])('the note on an unsolved lab names the cause: %#', (files, missing, note) => {
  const unsolved = [{ title: 'A', hasSolutions: hasSolutions(files), missing }];
  expect(packageNotes({ snapshots: new Set(), unsolved })).toEqual([expect.stringContaining(note)]);
});
