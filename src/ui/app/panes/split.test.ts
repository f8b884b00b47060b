import { expect, test } from 'vitest';
import { needsWholeHeight, terminalsHeight, type Frame, type Work } from './split.ts';

const LAPTOP: Frame = { height: 612, rowPx: 17, barsPx: 35, timelinePx: 56, needed: 0 };
const SPLITS = ['picture', undefined, 'even', 'terminal'] as const;

function rows(change: Partial<Frame> = {}, work?: Work): number {
  const frame = { ...LAPTOP, ...change };
  return Math.floor((terminalsHeight(frame, work) - frame.barsPx) / frame.rowPx);
}

test('a laptop has twelve rows, whatever a step asks for, and however tall the rows and bars are', () => {
  for (const split of SPLITS) expect(rows({ split, fitted: 500 })).toBe(12);
  expect(rows({ rowPx: 19, barsPx: 59 })).toBe(12);
  expect(rows({ fitted: 300 })).toBe(16);
});

test.each([855, 1035])('each split has more rows than the last, at %i px', (height) => {
  const all = SPLITS.map((split) => rows({ height, split }));
  expect(all).toEqual([...new Set(all)].toSorted((a, b) => a - b));
});

test('a view that would be unreadable takes rows, but leaves seven', () => {
  expect(rows({ needed: 300 })).toBe(12);
  expect(rows({ needed: 350 })).toBe(10);
  expect(rows({ needed: 900 })).toBe(7);
});

test('a full-screen program gets twenty rows, beside the picture only if that stays useful', () => {
  expect(needsWholeHeight(LAPTOP)).toBe(true);
  expect(needsWholeHeight({ ...LAPTOP, height: 755 })).toBe(false);
  expect(rows({ height: 755 }, 'full')).toBe(20);
  expect(needsWholeHeight({ ...LAPTOP, height: 755, needed: 400 })).toBe(true);
});

test('watch grows only while the picture stays readable', () => {
  expect(rows({}, 'watch')).toBe(15);
  expect(rows({ needed: 350 }, 'watch')).toBe(10);
});

test('a file leaves ten rows and a diagram five, or more in a tall window', () => {
  expect([rows({}, 'file'), rows({ needed: 900 }, 'file'), rows({}, 'diagram')]).toEqual([
    10, 10, 5,
  ]);
  expect([rows({ height: 855 }, 'file'), rows({ height: 1035 }, 'diagram')]).toEqual([15, 14]);
});

test('a dragged divider holds, and leaves a useful picture in a smaller window', () => {
  const divider = { terminals: 600, picture: 435, needed: 0 };
  expect(terminalsHeight({ ...LAPTOP, height: 1035, divider })).toBe(600);
  expect(terminalsHeight({ ...LAPTOP, divider })).toBe(296);
  const small = { terminals: 412, picture: 200, needed: 350 };
  expect(terminalsHeight({ ...LAPTOP, needed: 350, divider: small })).toBe(412);
  expect(rows({ needed: 390, divider: small })).toBe(7);
});
