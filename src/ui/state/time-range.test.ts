import { expect, test } from 'vitest';
import { rangeOf } from './time-range.ts';

test.each([
  ['a new story', [100, 101, 101], false, [99, 119]],
  ['a longer story', [100, 125, 125], false, [99, 129]],
  ['a rewind within the story', [100, 99, 125], false, [99, 129]],
  ['a rewind to before the story', [30, 5, 40], false, [0, 45]],
  ['a story with traffic', [100, 101, 101], true, [70, 115]],
])('the range of %s', (_, seconds, hasRequests, range) => {
  const [start = 0, now = 0, end = 0] = seconds.map((each) => each * 1e6);
  const { from, to } = rangeOf({ start, now, end, hasRequests });
  expect([from / 1e6, to / 1e6]).toEqual(range);
});
