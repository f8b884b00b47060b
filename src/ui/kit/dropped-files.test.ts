import { expect, test } from 'vitest';
import { entriesOf } from '../../testing/dropped-entries.ts';
import { gatherFiles } from './dropped-files.ts';

/** A dropped folder as Chromium lists it, 100 entries at a time. */
function dropped(count: number, size: number) {
  const calls = { listed: 0, opened: 0 };
  const file = (i: number) => ({
    name: i === 0 ? '.DS_Store' : `${i}.txt`,
    isDirectory: false,
    file: (done: (file: unknown) => void) => (calls.opened++, done({ size })),
  });
  const readEntries = (done: (entries: unknown[]) => void) => {
    const length = Math.min(100, count + 1 - calls.listed);
    done(Array.from({ length }, () => file(calls.listed++)));
  };
  const folder = { name: 'app', isDirectory: true, createReader: () => ({ readEntries }) };
  return { calls, gathered: gatherFiles([folder as unknown as FileSystemEntry]) };
}

test('takes 2,000 files in their order', async () => {
  const { files, generated } = await dropped(2000, 10).gathered;
  expect([files.length, files[0]!.path, files.at(-1)!.path]).toEqual([
    2000,
    'app/1.txt',
    'app/2000.txt',
  ]);
  expect(generated).toEqual(['.DS_Store']);
});

test.each([2001, 1_000_000])('refuses %i files without opening one', async (count) => {
  const { calls, gathered } = dropped(count, 10);
  await expect(gathered).rejects.toThrow('it has more than 2000 files, mostly in app');
  expect(calls.opened).toBe(0);
  expect(calls.listed).toBeLessThanOrEqual(2100);
});

test('refuses more than 32 MB by the sizes alone', async () => {
  await expect(dropped(33, 1 << 20).gathered).rejects.toThrow(
    'it is larger than 32 MB, mostly because of app',
  );
});

test('takes a teacher’s own files only for grading', async () => {
  const files = {
    'a/exam.teacher-only.json': '{}',
    'a/state/class.json': '{"secret": "s", "code": "c"}',
    'a/ann.json': '{}',
  };
  const taken = async (isForGrading: boolean) =>
    (await gatherFiles(entriesOf(files), isForGrading)).files.map(({ path }) => path);
  expect(await taken(false)).toEqual(['a/ann.json']);
  expect(await taken(true)).toEqual(Object.keys(files));
});
