/** Tests for the chapters of the learning paths. */
import { expect, test } from 'vitest';
import { LAB_INDEX, LAB_PATHS } from '../../labs/built-in/catalog-index.ts';
import { chapterTitles } from './chapters.generated.ts';
import { chaptersOf } from './chapters.ts';

test('the chapters list every lab in order, at most six at a time', () => {
  const chapters = LAB_PATHS.flatMap(chaptersOf);
  expect(chapters.flatMap(({ labs }) => labs)).toEqual(LAB_INDEX);
  expect(chapters.map(({ labs }) => labs[0]!.id).sort()).toEqual(
    Object.keys(chapterTitles()).sort(),
  );
  expect(chapters.filter(({ labs }) => labs.length > 6).map(({ title }) => title)).toEqual([]);
});

test('a path without chapters is listed under its own title', () => {
  const labs = [{ ...LAB_INDEX[0]!, id: 'new' }];
  const path = { id: 'new', title: 'New', summary: '', labs };
  expect(chaptersOf(path)).toEqual([{ title: 'New', labs }]);
});
