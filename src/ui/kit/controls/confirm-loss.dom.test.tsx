import { answer, button, click, user } from '../../../testing/dom.ts';
import { fireEvent, render, screen, waitFor } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { confirmLoss } from './confirm-loss.tsx';

const answered = vi.fn<(isConfirmed: boolean) => void>();
const LOSS = { question: 'Delete it?', loss: 'You lose:', items: ['a.txt'], action: 'Delete it' };
const asked = () => screen.findByRole('alertdialog');

beforeEach(() => {
  render(<button onClick={() => void confirmLoss(LOSS).then(answered)}>Delete</button>);
});

test('names the loss to screen readers, and gives the focus back', async () => {
  await click('Delete');
  await screen.findByRole('alertdialog', { name: 'Delete it?', description: /You lose:.*a\.txt/ });
  await answer('Delete it');
  expect(answered.mock.calls).toEqual([[true]]);
  expect(document.activeElement).toBe(await button('Delete'));
});

test('ignores a second tap in the same place, and every further click of a series', async () => {
  await click('Delete');
  const confirm = await button('Delete it');
  fireEvent.click(confirm, { detail: 1 });
  await waitFor(() => expect(confirm.getAttribute('aria-disabled')).toBe('false'));
  for (const detail of [2, 3]) fireEvent.click(confirm, { detail });
  fireEvent.pointerDown(await asked(), { clientX: 900, clientY: 900 });
  await asked();
  expect(answered).not.toHaveBeenCalled();
  await user.click(confirm);
  expect(answered.mock.calls).toEqual([[true]]);
});

test('a held key answers nothing, and a doubled Enter or Escape cancels', async () => {
  for (const key of ['{Enter}', '{Escape}']) {
    (await button('Delete')).focus();
    await user.keyboard('{Enter}');
    await asked();
    expect(document.activeElement).toBe(await button('Cancel'));
    const isPressed = fireEvent.keyDown(document.activeElement!, { key: 'Enter', repeat: true });
    expect(isPressed).toBe(false);
    await user.keyboard(key);
  }
  expect(answered.mock.calls).toEqual([[false], [false]]);
});

test('asks one question at a time', async () => {
  await click('Delete');
  expect(await confirmLoss(LOSS)).toBe(false);
  await answer('Cancel');
  expect(screen.queryByRole('alertdialog')).toBeNull();
});
