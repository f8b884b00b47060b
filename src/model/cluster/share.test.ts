import { expect, test } from 'vitest';
import { isEqual } from './share.ts';

test('maps are compared by their entries', () => {
  const files = (size: number) => ({ stats: new Map([['/a', { size }]]) });
  expect(isEqual(files(1), files(1))).toBe(true);
  expect(isEqual(files(1), files(2))).toBe(false);
});
