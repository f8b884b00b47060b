/** The Grade tab, with a saved gradebook whose runs need no replay. */
import { act, render, screen, waitFor } from '@testing-library/react';
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import {
  answer,
  click,
  downloaded,
  enter,
  expectAlert,
  expectText,
  field,
  fill,
  upload,
  user,
} from '../../../testing/dom.ts';
import { correct, pagesOf, writeGradebook } from '../../../labs/gradebook/index.ts';
import { canvasSheet } from '../../../testing/class/lms-files.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { openGradebook } from './add-files.ts';
import { keptRecords } from './book-db.ts';
import { book, closeSheet, removePage, useBook } from './book-store.ts';
import { Grade } from './Grade.tsx';
import { StoredBook } from './stored-book.ts';

const golden = (file: string) => readGolden('5835c5859', 'class', file);
const add = (name: string, text = golden(name)) => upload('Add files', name, text);

async function expectTotals(...totals: string[]): Promise<void> {
  await click('All assignments');
  const rows = screen
    .getAllByRole('rowheader')
    .map((name) => `${name.textContent}: ${name.parentElement!.lastChild!.textContent}`);
  expect(rows).toEqual(totals);
  await click('Homework 3');
}

beforeAll(openGradebook);
beforeEach(async () => {
  render(<Grade />);
  await add('gradebook.jsonl');
  await click('Homework 3');
});
afterEach(() => {
  closeSheet();
  for (const page of useBook.getState().pages!) removePage(page);
});

test('a step’s points take a decimal comma, and apply to everyone', async () => {
  await expectTotals('Student One: 5', 'Student Two: 4');
  await enter(/Write the sign/, 'many');
  await expectAlert('Enter a number from 0 to');
  await enter(/Write the sign/, '2,5');
  await expectTotals('Student One: 6.5', 'Student Two: 4');
});

test('a student’s corrected points, name and comment are stored and exported', async () => {
  await click(/Student Two/);
  await expectText('the sign says: Closed');
  await enter(/^Corrected points/, '9');
  await expectAlert('from 0 to 1,');
  await enter(/^Corrected points/, '0.5');
  await enter('Comment for the student', 'Use <your> name.');
  await enter('Name in the gradebook', 'Tess');
  await click(/Student One/);
  await enter(/^Corrected total/, '6');
  await expectTotals('Student One: 6', 'Tess: 4.5');
  expect(String(await downloaded('Export CSV'))).toMatch(/^"Tess",.*,4\.5,6,/m);
  expect(await keptRecords()).toContainEqual(
    expect.objectContaining({ comment: 'Use <your> name.' }),
  );
  await click('All assignments');
  const feedback = unzipSync(await downloaded('Download feedback'));
  expect(strFromU8(feedback['Tess_feedback.html']!)).toContain('Use &lt;your&gt; name.');
});

test('a ruling on an answer changes the grades', async () => {
  await click(/^Undo.*2377\/tcp/);
  await expectTotals('Student One: 5', 'Student Two: 3');
  await click(/^Accept.*7946/);
  await click(/^Withdraw.*2377$/);
  await expectTotals('Student One: 4', 'Student Two: 4');
});

test('a sheet gets the grades in the chosen column, and names who is missing', async () => {
  await add('canvas.csv', Buffer.from(canvasSheet(['Student One'], ['Quiz', 'Lab'])).toString());
  await user.selectOptions(await field('Column for Homework 3'), 'Lab (72)');
  await expectText(/Grades filled in: 1.*no row of the sheet matches Student Two/);
  expect(String(await downloaded('Download the filled-in sheet'))).toContain(',A,,8.33,');
});

test('a sheet without a maximum can be downloaded only after the teacher gives one', async () => {
  const headings = 'First name,Last name,Email address,Assignment: Homework 3 (Real)';
  await add('moodle.csv', `${headings}\nStudent,One,one@example.org,85.00`);
  await enter(/^Maximum grade/, '0');
  await expectAlert('Enter a number above 0');
  expect(document.body.textContent).not.toContain('Download the filled-in sheet');
  await enter(/^Maximum grade/, '100');
  expect(String(await downloaded('Download the filled-in sheet'))).toContain('org,83.33');
});

test('a damaged submission, and one for another assignment, are refused', async () => {
  await add('cut.json', golden('submissions/one.json').slice(0, 300));
  await expectText(/Refused files.*cut\.json: truncated/);
  await add('other.json', readGolden('490d5d50', 'class/submissions/one.json'));
  await expectText('add that assignment’s file, and then the submissions again');
});

test('removing and merging ask first, and a saved gradebook restores the grades', async () => {
  await click(/Student Two/);
  await click('Remove this row');
  await answer('Remove row');
  await click('Remove assignment');
  expect(await answer('Cancel')).toContain('deletes its submissions and grades');
  await add('gradebook.jsonl');
  await answer('Cancel');
  await expectTotals('Student One: 5');

  const saved = String(await downloaded('Save gradebook'));
  await click('Remove assignment');
  await answer('Delete the grades');
  await expectText('or a saved gradebook');
  await add('saved.jsonl', saved);
  await expectTotals('Student One: 5');
});

/** The gradebook of another tab, or of this one after a reload. */
async function openTab() {
  const tab = new StoredBook({ changed: () => undefined, writing: () => undefined });
  await tab.open();
  onTestFinished(() => tab.close());
  return tab;
}

const isSaved = () => waitFor(() => expect(useBook.getState().writes).toBe(0));

test('a second tab keeps the first one’s grading, and the first one follows', async () => {
  await isSaved();
  const { book: other } = await openTab();
  await enter(/Write the sign/, '3');
  await click(/Student Two/);
  await enter('Comment for the student', 'Nearly.');
  const [page] = pagesOf(other, 'Fall 2027');
  act(() => correct(other, page!, page!.rows[0]!, undefined, 0));
  await expectText('0/8');
  await isSaved();
  const [reloaded] = pagesOf((await openTab()).book, 'Fall 2027');
  expect(reloaded).toMatchObject({
    possible: 8,
    rows: [{ points: 0 }, { correction: { comment: 'Nearly.' } }],
  });
});

test('a page that comes back from the browser’s history catches up', async () => {
  await isSaved();
  const asleep = await openTab();
  asleep.close();
  await enter(/Write the sign/, '3');
  await click(/Student Two/);
  await click('Remove this row');
  await answer('Remove row');
  await isSaved();
  await asleep.catchUp();
  expect(pagesOf(asleep.book, 'Fall 2027')).toMatchObject([{ possible: 8, rows: [{ points: 7 }] }]);
});

test('a comment that is still in its field survives a reload, even if the database is too late', async () => {
  await click(/Student Two/);
  await fill('Comment for the student', 'Half a thou');
  await isSaved();
  act(() => void dispatchEvent(new Event('pagehide')));
  const left = localStorage.getItem('drydock.gradebook.unsaved')!;
  await isSaved();
  book.remove(book.all('comment', book.latest!.id));
  await isSaved();
  expect(left).toContain('Half a thou');
  const [page] = pagesOf((await openTab()).book, 'Fall 2027');
  expect(page!.rows[1]!.correction?.comment).toBe('Half a thou');
});

test('a namesake and a changed result are questions, and an export names the student', async () => {
  await click(/Student Two/);
  await enter(/^Corrected points/, '0.5');
  // Student Two hands in again, with the results of Student One.
  const of = book.latest!.id;
  const first = book.all('upload', of).find(({ file }) => file.includes('one'))!;
  const result = book.get('result', of, first.submission!.checksum)!;
  const submission = { name: 'Student Two', handedIn: '2030-01-01T10:00:00Z', checksum: 'later' };
  await add(
    'more.jsonl',
    writeGradebook([
      ...book.all('assignment'),
      { ...first, id: 'later', submission },
      { ...result, id: 'later', signatures: [] },
    ]),
  );
  await answer('Merge');
  await expectText('Is it the same student?');
  expect(String(await downloaded('Export CSV'))).toContain('"Student Two","",""');
  await expectAlert(/no total in the export.*Student Two \(Homework 3\): several submissions/);
  await click(/^Yes, count the later one \(5\/6/);
  await expectAlert('a result has changed since you corrected it');
  await click('Use the new result (1)');
  expect(screen.queryByRole('alert')).toBeNull();
  await expectTotals('Student One: 5', 'Student Two: 5');
});
