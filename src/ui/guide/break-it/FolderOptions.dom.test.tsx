/** The options dialog of a dropped folder's store. */
import { render, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import { click, dialog, expectAlert, user } from '../../../testing/dom.ts';
import type { StoreFolder } from './folder-search.ts';
import { FolderOptions } from './FolderOptions.tsx';

test('a wrong option is named at its field, and the dialog stays open', async () => {
  render(<FolderOptions folder={{ name: 'store', typed: {} } as StoreFolder} />);
  await click('Options');
  await dialog('Options for store');
  const field = screen.getByLabelText('Replicas');
  await user.type(field, '2');
  await click('Break it');
  await expectAlert('Use a whole number from 3 to 7.');
  expect(document.activeElement).toBe(field);
  await user.clear(field);
  expect(screen.queryByRole('alert')).toBeNull();
});
