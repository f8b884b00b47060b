/** The page sets the pace. The wall clock is faked, so these tests don't depend on the computer's speed. */
import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { createHost } from '../../host/create.ts';
import { MAX_HELD_UPDATES } from '../../host/updates/update-gate.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { applyUpdate, useCluster } from './cluster-store.ts';
import { afterDrawing, noteFrame, useIsLate } from './pace.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  useCluster.setState(useCluster.getInitialState(), true);
  useIsLate.setState(false);
});

const fakeClock = () => vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
const OPTIONS = { seed: 1, nodes: 2, hub: 'real', paused: true } as const;

/** A run in which a container comes and goes, and a node is off for a second. Its last state shows neither. */
async function record() {
  const host = createHost('inline', OPTIONS);
  await host.start();
  const run = (command: string) => host.exec({ node: 'node1', command });
  const { endedAt: from } = await run('docker pull nginx');
  await run('docker run -d --name web --memory-swappiness 1 nginx; sleep 1; docker pause web');
  await run('sleep 1; docker rm -f web; sleep 1');
  await host.chaos('crash node2');
  await run('sleep 1');
  await host.chaos('start node2');
  const { endedAt: to } = await run('sleep 3');
  const saved = await host.saveRun();
  await host.stop();
  return { saved, from, to };
}

/** Plays the run at normal speed. The page takes `drawMs` to draw each batch, and `firstMs` for the first. */
async function play(
  { saved, from, to }: Awaited<ReturnType<typeof record>>,
  firstMs: number,
  drawMs: number,
) {
  useCluster.setState(useCluster.getInitialState(), true);
  const host = createHost('inline', OPTIONS);
  const batches: number[] = [];
  let updates = 0;
  host.paceBy(async () => {
    batches.push(updates);
    updates = 0;
    if (useCluster.getState().clock.paused) return;
    const ms = firstMs || drawMs;
    firstMs = 0;
    await new Promise((resolve) => setTimeout(resolve, ms));
  });
  await host.start();
  await host.loadRun(saved, from);
  host.subscribe((update) => {
    updates++;
    applyUpdate(update);
  });
  const pass = async (ms: number) => {
    for (let passed = 0; passed < ms; passed += 50) {
      await vi.advanceTimersByTimeAsync(50);
      await setImmediate();
    }
  };
  await pass(200);
  host.resume();
  await pass(200);
  const drawn = batches.length;
  await pass(6000);
  const whileFrozen = { batches: batches.length - drawn, updates };
  while (useCluster.getState().clock.now < to) await pass(100);
  await host.seek(to + 10 * SECOND_US);
  await pass(2 * drawMs + 200);
  const { story, model, notices } = useCluster.getState();
  const result = {
    story: story.map(({ fact, names }) => `${fact.kind} ${names.join()}`),
    nodes: model.nodes,
    notices,
    traceHash: await host.traceHash(),
  };
  await host.stop();
  return { result, whileFrozen, batches };
}

test(
  'a page that stops drawing gets no backlog, and catches up with the same facts and story',
  { tags: ['slow'] },
  async () => {
    const run = await record();
    fakeClock();
    const usual = await play(run, 0, 0);
    expect(usual.result.story).toEqual(
      expect.arrayContaining([
        'container-paused web',
        'container-removed web',
        'powered-off node2',
      ]),
    );
    expect(usual.result.notices).toHaveLength(1);

    const frozen = await play(run, 7000, 0);
    expect(frozen.whileFrozen).toEqual({ batches: 0, updates: 0 });
    expect(Math.max(...frozen.batches)).toBeLessThanOrEqual(MAX_HELD_UPDATES);
    expect(frozen.result).toEqual(usual.result);

    const slow = await play(run, 0, 2500);
    expect(slow.batches.length).toBeLessThan(usual.batches.length / 2);
    expect(slow.result).toEqual(usual.result);
  },
);

test('a page without frames still takes its updates', async () => {
  fakeClock();
  vi.stubGlobal('requestAnimationFrame', () => 1);
  vi.stubGlobal('cancelAnimationFrame', () => undefined);
  // A hidden tab needs no timer, because its timers may be a minute late.
  vi.stubGlobal('document', { hidden: true });
  await expect(afterDrawing(performance.now())).resolves.toBeUndefined();

  vi.stubGlobal('document', { hidden: false });
  let changes: unknown[] = [];
  vi.stubGlobal(
    'MutationObserver',
    class {
      observe = () => undefined;
      disconnect = () => undefined;
      takeRecords = () => changes;
    },
  );
  // An update that changes nothing on the screen needs no frame.
  await expect(afterDrawing(performance.now())).resolves.toBeUndefined();

  changes = ['text'];
  const drawn = vi.fn<() => void>();
  void afterDrawing(performance.now()).then(drawn);
  await vi.advanceTimersByTimeAsync(50);
  expect(drawn).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(300);
  expect(drawn).toHaveBeenCalledOnce();
});

test('decoration is dropped for many late frames but not for one, and returns with quick frames', () => {
  const draw = (count: number, tookMs: number) => {
    for (let frame = 0; frame < count; frame++) noteFrame(tookMs);
    return useIsLate.getState();
  };
  expect([draw(30, 10), draw(1, 2000), draw(10, 120), draw(30, 50), draw(30, 10)]).toEqual([
    false,
    false,
    true,
    true,
    false,
  ]);
});
