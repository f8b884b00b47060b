import { expect, test } from 'vitest';
import { waveOf } from './wave-plan.ts';

const SPACE = { width: 1000, height: 30 };

test('a small service gets one dot per task, from left to right', () => {
  const { marks, points } = waveOf(2, 1, 1, SPACE);
  expect(marks).toEqual(['running', 'running', 'starting', 'old']);
  expect(points.map(({ x }) => x)).toEqual([125, 375, 625, 875]);
});

test('a batch of one task is visible among 20,000, at its share of the width', () => {
  const { marks, points, tasksPerDot } = waveOf(5000, 1, 14_999, SPACE);
  expect(marks).toHaveLength(300);
  expect(tasksPerDot).toBeCloseTo(66.67);
  expect(points.filter((_, i) => marks[i] === 'starting')).toEqual([{ x: 255, y: 5 }]);
});

test('nothing is starting between batches', () => {
  expect(waveOf(333, 0, 667, SPACE).marks).not.toContain('starting');
});
