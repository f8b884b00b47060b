import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { useCluster } from './cluster-store.ts';
import { sleep, syncState, waitInCluster } from './cluster-waits.ts';

const cluster = vi.hoisted(() => ({
  can: { pacing: true },
  clock: vi.fn<() => Promise<{ now: number; speed: number; paused: boolean }>>(),
  refresh: vi.fn<() => Promise<void>>(),
}));
vi.mock('./cluster.ts', () => ({ host: () => cluster, simulated: () => cluster }));

const clock = { now: 0, speed: 1, paused: false };

/** Makes each update take this long to reach the page. */
function delayUpdates(ms: number): void {
  cluster.refresh.mockImplementation(async () => {
    const sent = { ...clock };
    void sleep(ms).then(() => useCluster.setState({ clock: sent }));
  });
}

async function endsWithin(wait: Promise<void>, ms: number): Promise<boolean> {
  let hasEnded = false;
  void wait.then(() => (hasEnded = true));
  await vi.advanceTimersByTimeAsync(ms);
  return hasEnded;
}

beforeEach(() => {
  vi.useFakeTimers();
  Object.assign(clock, { now: 0, speed: 1, paused: false });
  cluster.clock.mockImplementation(async () => ({ ...clock }));
  delayUpdates(0);
});
afterEach(() => void vi.useRealTimers());

test(
  'the page waits for the current state, however late it arrives',
  { tags: ['slow'] },
  async () => {
    Object.assign(clock, { now: 7, paused: true });
    delayUpdates(600_000);
    const wait = syncState();
    expect(await endsWithin(wait, 599_000)).toBe(false);
    expect(await endsWithin(wait, 2000)).toBe(true);
    expect(useCluster.getState().clock.now).toBe(7);
  },
);

test('an update from before the wait doesn’t end it', async () => {
  clock.now = 7;
  delayUpdates(500);
  const wait = syncState();
  void sleep(100).then(() => useCluster.setState({ clock: { ...clock, now: 6 } }));
  expect(await endsWithin(wait, 400)).toBe(false);
  expect(await endsWithin(wait, 200)).toBe(true);
});

test('the wait for the current state survives a seek', async () => {
  Object.assign(clock, { now: 7, paused: true });
  const wait = syncState();
  clock.now = 3;
  expect(await endsWithin(wait, 5000)).toBe(true);
  expect(useCluster.getState().clock.now).toBe(3);
});

test(
  'a wait ends by the cluster’s clock, and not by the wall clock',
  { tags: ['slow'] },
  async () => {
    const wait = waitInCluster(() => false, 3000);
    clock.now = 2_999_999;
    expect(await endsWithin(wait, 600_000)).toBe(false);
    clock.now++;
    expect(await endsWithin(wait, 100)).toBe(true);
  },
);

test('a wait ends when its condition holds, or if the cluster is paused', async () => {
  let holds = false;
  const wait = waitInCluster(() => holds, 3000);
  expect(await endsWithin(wait, 60_000)).toBe(false);
  holds = true;
  expect(await endsWithin(wait, 100)).toBe(true);
  clock.paused = true;
  const hopeless = waitInCluster(() => false, 3000);
  expect(await endsWithin(hopeless, 3100)).toBe(true);
});
