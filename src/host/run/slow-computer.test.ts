/** The wall clock decides how long the host's work takes, and never its result. */
import { afterEach, expect, test, vi } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import type { ClusterUpdate } from '../protocol/cluster-host.ts';
import { createHost } from '../create.ts';
import { fetchWhere } from '../sources/outside.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';

const hosts: SimulatedHost[] = [];
afterEach(async () => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  for (const host of hosts.splice(0)) await host.stop();
});

async function start(): Promise<SimulatedHost> {
  const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  hosts.push(host);
  await host.start();
  await host.exec({ node: 'node1', command: 'docker swarm init' });
  return host;
}

/** From now on, a minute passes between any two readings of the wall clock. */
function slowDown(): void {
  let now = performance.now();
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 60_000));
}

const WHAT_IF = {
  actions: [{ at: 0, node: 'node1', text: 'docker service create -q --name web nginx' }],
  from: 0,
  to: 15 * SECOND_US,
};

test('a dry run gives the same answer on a slow computer', async () => {
  const host = await start();
  const request = { node: 'node1', command: 'sleep 5; docker node ls' };
  const usual = await host.attempt(request);
  expect(usual.exitCode).toBe(0);
  slowDown();
  expect(await host.attempt(request)).toEqual(usual);
});

test(
  'a dry run that never ends is stopped after a fixed amount of work',
  { tags: ['slow'] },
  async () => {
    const host = await start();
    const request = { node: 'node1', command: 'while :; do /bin/true; done', timeoutUs: 1e12 };
    const usual = await host.attempt(request);
    expect(usual.exitCode).toBeUndefined();
    expect(await host.attempt(request)).toEqual(usual);
  },
);

test(
  'a what-if finishes on a slow computer, and reports its progress',
  { tags: ['slow'] },
  async () => {
    const host = await start();
    const usual = await host.fork(WHAT_IF);
    expect(usual).toMatchObject({ commands: [{ end: { isOk: true } }] });
    slowDown();
    const parts: number[] = [];
    const slow = await host.fork(WHAT_IF, { onProgress: (part) => parts.push(part) });
    expect(slow).toEqual({ ...(usual as object), forkMs: expect.any(Number) });
    expect([parts[0], parts.at(-1)]).toEqual([0, 1]);
  },
);

test('a canceled what-if leaves the cluster as it was', { tags: ['slow'] }, async () => {
  const host = await start();
  const before = await host.traceHash();
  slowDown();
  const stop = new AbortController();
  const onProgress = (part: number) => part > 0.5 && stop.abort();
  expect(await host.fork(WHAT_IF, { signal: stop.signal, onProgress })).toMatch('canceled');
  expect(await host.traceHash()).toBe(before);
  expect(await host.fork(WHAT_IF)).toHaveProperty('reports');
});

test('a canceled pair of forks frees the fleet for the next', { tags: ['slow'] }, async () => {
  const host = await start();
  const usual = await host.fork(WHAT_IF);
  slowDown();
  const stop = new AbortController();
  const watch = { signal: stop.signal, onFrames: () => stop.abort() };
  const pair = Promise.all([host.fork(WHAT_IF, watch), host.fork(WHAT_IF, watch)]);
  expect(await pair).toEqual(Array(2).fill(expect.stringMatching('canceled')));
  vi.restoreAllMocks();
  expect(await host.fork(WHAT_IF)).toEqual({ ...(usual as object), forkMs: expect.any(Number) });
});

test.each([
  [59_000, { status: 200, data: 'aaaaa' }],
  [61_000, { status: 0 }],
])('a download fails only if it stalls (a byte every %i ms)', async (pauseMs, expected) => {
  vi.useFakeTimers();
  vi.spyOn(globalThis, 'fetch').mockImplementation(async (_url, options) => {
    let left = 5;
    const body = new ReadableStream({
      async pull(controller) {
        await new Promise((resolve) => setTimeout(resolve, pauseMs));
        options!.signal!.throwIfAborted();
        controller.enqueue(Uint8Array.of(97));
        if (--left === 0) controller.close();
      },
    });
    return new Response(body);
  });
  const job = { fetch: ['http://127.0.0.1/package'], accept: '*/*', as: 'text' } as const;
  const answer = fetchWhere(() => true)(job);
  await vi.advanceTimersByTimeAsync(5 * pauseMs);
  expect(await answer).toMatchObject({ fetched: [expected] });
});

test(
  'a replay that reports at stops sends one update, and reaches the same state without hashing',
  { tags: ['slow'] },
  async () => {
    const original = await start();
    const { endedAt } = await original.exec({ node: 'node1', command: WHAT_IF.actions[0]!.text });
    const run = await original.saveRun();
    const replay = async (savings: object) => {
      const host = createHost('inline', {
        seed: 1,
        nodes: 1,
        hub: 'real',
        paused: true,
        ...savings,
      });
      hosts.push(host);
      const updates: ClusterUpdate[] = [];
      host.subscribe((update) => update.clock.now > 0 && updates.push(update));
      await host.start();
      await host.loadRun(run, 0);
      await host.runTo(endedAt);
      await vi.waitUntil(() => updates.at(-1)?.clock.now === endedAt, 30_000);
      const screen = updates.findLast(({ screens }) => screens['node1'])!.screens['node1'];
      return { host, screen, times: updates.map(({ clock }) => clock.now) };
    };
    const usual = await replay({});
    slowDown();
    const lean = await replay({ skipsSnapshots: true, skipsTraceHash: true, reportsAtStops: true });
    expect(lean.times).toEqual([endedAt]);
    expect(lean.screen).toEqual(usual.screen);
    await expect(lean.host.traceHash()).rejects.toThrow('no trace hash');
  },
);
