/** Tests that the lab editor keeps a draft that another text replaces. */
import { render, waitFor } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { click, upload } from '../../../testing/dom.ts';
import { DraftButtons } from './DraftButtons.tsx';
import { readDraft, storeDraft, useEarlierDrafts } from './stored-drafts.ts';

const MINE = '# Mine\n\n## Step\n\nText.\n';

test('Open keeps the draft, also through a reload, and so does a second tab', async () => {
  const current = { text: MINE, setText: (text: string) => void (current.text = text) };
  storeDraft(MINE);
  const tell = vi.fn<(text: string) => void>();
  render(<DraftButtons editor={{ current }} tell={tell} />);
  await upload('Lab file', 'other.md', '# Other\n');
  await waitFor(() => expect(current.text).toBe('# Other\n'));
  expect(tell).toHaveBeenCalledWith('Your old text is under Earlier drafts.');

  useEarlierDrafts.setState([], true);
  expect(readDraft()).toBe('# Other\n');
  await click('Earlier drafts');
  await click(/5 lines/, 'menuitem');
  expect([current.text, useEarlierDrafts.getState()]).toEqual([MINE, ['# Other\n']]);

  localStorage.setItem('drydock.draft', '# From another tab\n');
  storeDraft(`${MINE}More.\n`);
  expect(useEarlierDrafts.getState()).toEqual(['# From another tab\n', '# Other\n']);
});
