/** Grading written answers by keyboard. */
import { act, render } from '@testing-library/react';
import { expect, test } from 'vitest';
import { rename } from '../../../labs/gradebook/index.ts';
import { readGolden } from '../../../testing/compatibility/golden.ts';
import { click, downloaded, expectAlert, expectText, upload, user } from '../../../testing/dom.ts';
import { openGradebook } from './add-files.ts';
import { book, useBook } from './book-store.ts';
import { Grade } from './Grade.tsx';
import { useReplays } from './replays.ts';

const NO_FILE = 'Some grades aren’t in a saved file';
const rows = () => useBook.getState().pages![0]!.rows;

test('the screen starts at the first answer without points, and Enter moves between answers', async () => {
  openGradebook();
  render(<Grade />);
  await upload('Add files', 'gradebook.jsonl', readGolden('written-1', 'gradebook.jsonl'));
  await click('Volumes');
  await click('Grade written answers (1)');
  await expectText(/Graded: 1 of 2.*lasts until.*<img src=x.*No answer, so 0 points: Cy/s);
  expect(document.body.textContent).not.toContain(NO_FILE);
  await user.keyboard('5{Enter}');
  await expectAlert('from 0 to 4');
  await user.keyboard('{Backspace}0,5{Tab}Read it again.{Shift>}{Enter}{/Shift}4{Enter}');
  await expectText('Graded: 2 of 2');
  expect(rows().map(({ points, correction }) => [points, correction?.comments[1]])).toEqual([
    [5, 'Say <who> removes it.'],
    [1.5, 'Read it again.'],
    [1, undefined],
  ]);
  await user.keyboard('{Enter}{Enter}');
  await expectText('Review written answers');
  await expectText(NO_FILE);
  await click('Save gradebook');
  expect(document.body.textContent).not.toContain(NO_FILE);
});

test('an export waits for the replays, and has what changed meanwhile', async () => {
  render(<Grade />);
  act(() => useReplays.setState({ total: 1 }));
  const csv = downloaded('Export CSV');
  await expectText('Waiting for the replays…');
  act(() => rename(book, rows()[0]!, 'Late Comer'));
  act(() => useReplays.setState({ total: 0 }));
  expect(String(await csv)).toContain('Late Comer');
});
