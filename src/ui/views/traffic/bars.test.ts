import { expect, test } from 'vitest';
import { countedSince, legendOf } from './bars.ts';

test('lists the two images that answered last', () => {
  const seconds = 'abcda'
    .split('')
    .map((image, second) => ({ second, answered: { [image]: 1 }, failed: {} }));
  expect(legendOf(['a', 'b', 'c', 'd'], seconds)).toEqual(['a', 'd']);
});

test('counts start with the step, and say so when the report no longer reaches back to it', () => {
  const seconds = [10, 11, 12].map((second) => ({
    second,
    answered: { shop: 3 },
    failed: { timeout: second === 10 ? 2 : 0 },
  }));
  const report = { seconds, answered: { shop: 100 }, failed: { timeout: 50 } };
  expect(countedSince(report, 0)).toEqual({ failed: 50, total: 150, span: 'run' });
  expect(countedSince(report, 11e6)).toEqual({ failed: 0, total: 6, span: 'step' });
  expect(countedSince(report, 5e6)).toEqual({ failed: 2, total: 11, span: 'recent' });
});
