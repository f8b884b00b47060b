import { expect, test } from 'vitest';
import { Wakeups } from './wakeups.ts';

test('a shortened window has the earliest nodes, and never splits an instant', () => {
  const wakeups = new Wakeups();
  [40, 10, 30, 20, 30, 99].forEach((at, node) => wakeups.set(node, at));
  expect(wakeups.dueBefore(wakeups.shorten(50, 2))).toEqual([1, 3]);
  expect(wakeups.dueBefore(wakeups.shorten(50, 3))).toEqual([1, 2, 3, 4]);
  expect(wakeups.shorten(50, 5)).toBe(50);
});
