/** A leader's record of one follower, as in etcd-io/raft `tracker/progress.go`. */
import { expect, test } from 'vitest';
import { Progress } from './progress.ts';

/** A follower that has entries up to 5, and was sent entries and the commit index up to 9. */
function progressIn(state: Progress['state']): Progress {
  const progress = new Progress(5, 10, false, 2);
  return Object.assign(progress, { state, sentCommit: 9, paused: true });
}

test.each([
  // The state, the rejected index and the hint; then the next index, or 10 for a stale rejection.
  ['replicate', 5, 4, 10],
  ['replicate', 6, 4, 6],
  ['replicate', 9, 8, 6],
  ['probe', 8, 6, 10],
  ['probe', 9, 9, 9],
  ['probe', 9, 6, 7],
  ['probe', 9, 2, 6],
] as const)('in %s state, a rejection of %i with hint %i leads to %i', (state, at, hint, next) => {
  const progress = progressIn(state);
  expect(progress.maybeDecrease(at, hint)).toBe(next < 10);
  expect(progress).toMatchObject({ match: 5, next, sentCommit: next - 1 });
});

test.each([
  { acked: 4, match: 5, next: 10, isNews: false },
  { acked: 5, match: 5, next: 10, isNews: false },
  { acked: 7, match: 7, next: 10, isNews: true },
  { acked: 10, match: 10, next: 11, isNews: true },
])('an ack of $acked leaves match at $match and next at $next', ({ acked, isNews, ...rest }) => {
  const progress = progressIn('probe');
  expect(progress.maybeUpdate(acked)).toBe(isNews);
  expect(progress).toMatchObject({ ...rest, isPaused: !isNews });
});

test('probing resumes after what the follower has, or after the snapshot that it was sent', () => {
  const progress = progressIn('replicate');
  progress.becomeProbe();
  expect(progress).toMatchObject({ state: 'probe', next: 6, sentCommit: 5, isPaused: false });
  progress.becomeSnapshot(20);
  expect(progress).toMatchObject({ state: 'snapshot', next: 21, isPaused: true });
  progress.becomeProbe();
  expect(progress).toMatchObject({ state: 'probe', next: 21, pendingSnapshot: 0 });
});

test('a probe with entries waits for its answer, and an empty one does not', () => {
  const progress = new Progress(0, 3, false, 2);
  progress.sentEntries(0);
  expect(progress.isPaused).toBe(false);
  progress.sentEntries(2);
  expect(progress).toMatchObject({ isPaused: true, next: 3 });
});

test('an append holds its place in the window until its last entry is acknowledged', () => {
  const progress = progressIn('probe');
  progress.becomeReplicate();
  const steps = [
    () => progress.sentEntries(2),
    () => progress.sentEntries(0),
    () => progress.sentEntries(3),
    () => progress.freeInflights(6),
    () => progress.freeInflights(7),
    () => progress.sentEntries(1),
  ];
  const paused = steps.map((step) => (step(), progress.isPaused));
  expect(paused).toEqual([false, false, true, true, false, true]);
  expect(progress.next).toBe(12);
});

test.each([
  { sentCommit: 7, committed: 8, helps: true },
  { sentCommit: 8, committed: 8, helps: false },
  { sentCommit: 9, committed: 12, helps: false },
])('after commit $sentCommit, sending $committed helps: $helps', (row) => {
  const progress = Object.assign(progressIn('replicate'), { sentCommit: row.sentCommit });
  expect(progress.canBumpCommit(row.committed)).toBe(row.helps);
});
