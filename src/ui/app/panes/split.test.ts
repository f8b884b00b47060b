import { expect, test } from 'vitest';
import { MIN_SHARE, terminalShare } from './split';

test('a laptop keeps its picture and seven lines, whatever the step asks for', () => {
  for (const split of ['picture', undefined, 'even', 'terminal'] as const)
    expect((terminalShare(657, split) / 100) * 613).toBeCloseTo(168);
  expect(terminalShare(657, 'terminal', false)).toBe(54);
  expect(terminalShare(300)).toBe(50);
});

// If the panes correct a share, the page treats it as the user's choice and keeps it when the window shrinks.
test('a very tall window gets a share that the panes accept', () => {
  expect(terminalShare(2160, 'picture')).toBe(MIN_SHARE);
});

test.each([768, 900, 1080])(
  'each split gives the terminal more room than the last, at %i px',
  (height) => {
    const shares = (['picture', undefined, 'even', 'terminal'] as const).map((split) =>
      terminalShare(height, split),
    );
    expect(shares).toEqual([...new Set(shares)].toSorted((a, b) => a - b));
  },
);
