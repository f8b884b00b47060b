import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ClusterState } from './cluster-store.ts';
import { pauseAfter, startPoll } from './poll.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** A poll whose reads return their own number. */
function pollOf(takesMs: number, failing?: number) {
  const origin = performance.now();
  const starts: number[] = [];
  const shown: unknown[] = [];
  const read = async () => {
    const number = starts.push(performance.now() - origin);
    await new Promise((resolve) => setTimeout(resolve, takesMs));
    if (number === failing) throw new Error('connection lost');
    return number;
  };
  return { starts, shown, ...startPoll(read, (result) => shown.push(result)) };
}

test.each([
  ['nothing is read again without a request', 10, [], [0]],
  ['requests during a read cause one more read', 10, [500, 500, 500], [0, 510]],
  ['the shortest request wins', 10, [3000, 300, 3000], [0, 310]],
  ['a slow read lengthens the pause', 1000, [500], [0, 2000]],
  ['the longer pause has a limit', 9000, [500], [0, 11_500]],
  ['reads without a pause do not overlap', 1000, [0, 0], [0, 1000]],
])('%s', async (_name, takesMs, requests, starts) => {
  const poll = pollOf(takesMs);
  requests.forEach(poll.request);
  await pass(60_000);
  expect(poll.starts).toEqual(starts);
});

test('a shorter request replaces one that is waiting', async () => {
  const poll = pollOf(10);
  poll.request(3000);
  await pass(1000);
  poll.request(300);
  await pass(60_000);
  expect(poll.starts).toEqual([0, 1000]);
});

test('a failed read is unknown, and the poll goes on', async () => {
  const poll = pollOf(10, 2);
  for (let i = 0; i < 2; i++) {
    poll.request(500);
    await pass(1000);
  }
  expect(poll.shown).toEqual([1, undefined, 3]);
});

test.each([
  [5, []],
  [100, [1]],
])('a poll that is stopped after %i ms reads and shows no more', async (ms, shown) => {
  const poll = pollOf(10);
  poll.request(500);
  await pass(ms);
  poll.stop();
  poll.request(0);
  await pass(60_000);
  expect(poll).toMatchObject({ starts: [0], shown });
});

test.each([
  ['no change', {}, Infinity, Infinity],
  ['only time passes', { clock: { now: 1 } }, 500, 3000],
  ['a node changes', { model: { nodes: [] } }, 500, 500],
  ['a step while paused', { clock: { now: 1, paused: true } }, 300, 300],
])('the pause after an update: %s', (_name, change, simulated, real) => {
  const before = { clock: { now: 0 }, model: { nodes: [] } } as unknown as ClusterState;
  const state = { ...before, ...change } as ClusterState;
  expect(pauseAfter(state, before, 500, false)).toBe(simulated);
  expect(pauseAfter(state, before, 500, true)).toBe(real);
});
