/** Tests that the Raft log doesn't return cached entries after a new leader has replaced them. */
import { expect, it } from 'vitest';
import { RaftLog } from './log';
import type { Entry } from './message';
import { EMPTY_SNAPSHOT } from './raft';

const entry = (index: number, term: number): Entry => ({
  index,
  term,
  kind: 'normal',
  data: undefined,
  bytes: 1,
});

it('returns a new slice for replaced entries, and the cached one for unchanged entries', () => {
  const log = new RaftLog(EMPTY_SNAPSHOT, [entry(1, 1), entry(2, 1), entry(3, 1)], 0);
  const before = log.range(0, 3);
  expect(log.from(1, 100)).toBe(before);
  log.append([entry(2, 2), entry(3, 2)]);
  expect(log.range(0, 3).map(({ term }) => term)).toEqual([1, 2, 2]);
  expect(before.map(({ term }) => term)).toEqual([1, 1, 1]);
});
