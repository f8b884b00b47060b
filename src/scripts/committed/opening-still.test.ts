import { expect, test } from 'vitest';
import { staleMessages } from './generator';
import { openingFiles } from './opening-still';

test('the first page’s still is up to date', async () => {
  expect(staleMessages('gen:stills', await openingFiles())).toEqual([]);
});
