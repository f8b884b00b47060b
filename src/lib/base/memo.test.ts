import { expect, test } from 'vitest';
import { memoized } from './memo.ts';

test('a cached function runs once per key, until the cache overflows', () => {
  const calls: string[] = [];
  const lengthOf = memoized(2, (text: string) => {
    calls.push(text);
    return text.length;
  });
  expect(['', 'a', '', 'a', 'bb', 'a'].map(lengthOf)).toEqual([0, 1, 0, 1, 2, 1]);
  expect(calls).toEqual(['', 'a', 'bb', 'a']);
});
