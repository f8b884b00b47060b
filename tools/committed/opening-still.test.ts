import { expect, test } from 'vitest';
import { staleMessages } from './generator.ts';
import { openingFiles } from './opening-still.ts';

test('the first page’s still is up to date', async () => {
  expect(staleMessages('stills', await openingFiles())).toEqual([]);
});
