import { expect, test } from 'vitest';
import { indexAfterKey } from './arrow-keys.ts';

test('arrow keys wrap around, and Home and End jump to the ends', () => {
  const after = (key: string, from: number) => indexAfterKey({ key }, 'horizontal', from, 3);
  expect([0, 2, -1].map((from) => after('ArrowRight', from))).toEqual([1, 0, 0]);
  expect([0, 2, -1].map((from) => after('ArrowLeft', from))).toEqual([2, 1, 2]);
  expect([after('Home', 1), after('End', 1)]).toEqual([0, 2]);
});

test('other keys are left to the browser', () => {
  expect(indexAfterKey({ key: 'ArrowLeft' }, 'vertical', 0, 3)).toBeUndefined();
  expect(indexAfterKey({ key: 'ArrowLeft', altKey: true }, 'horizontal', 0, 3)).toBeUndefined();
  expect(indexAfterKey({ key: 'Home' }, 'vertical', -1, 0)).toBeUndefined();
});
