/** Tests the page's feed for a large cluster: what it carries, and how many bytes that takes. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { NodeScreen } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { clusterOf } from '../../sim/conditions/index.ts';
import { modelOf, dotsOf } from '../../model/index.ts';
import { sample } from '../../testing/sample.ts';
import { theoryOf } from '../../ui/views/spread/theory.ts';
import type { ClusterUpdate } from '../protocol/cluster-host.ts';
import { createHost } from '../create.ts';
import { Subscribers } from '../client/subscribers.ts';
import { UpdateMaker } from './update-maker.ts';

const NODES = 75;
const host = createHost('inline', {
  seed: 1,
  nodes: NODES,
  managers: 3,
  hub: 'real',
  paused: true,
});
const received = vi.spyOn(Subscribers.prototype, 'take');
const screens: Record<string, NodeScreen> = {};
let last: ClusterUpdate;

/** Runs with one update per virtual second, and returns the size of the updates as JSON. */
async function bytesIn(seconds: number): Promise<number> {
  for (let i = 0; i < seconds; i++) {
    await host.runTo((await host.clock()).now + SECOND_US);
    // Changing what the page subscribes to triggers an update.
    host.subscribe(() => undefined, [`node:none${(await host.clock()).now}`]);
    await host.clock();
  }
  const bytes = JSON.stringify(received.mock.calls).length;
  received.mockClear();
  return bytes;
}

const count = (dot: string) =>
  dotsOf(modelOf({ ...last, screens, detailed: last.outline?.detailed })).filter(
    (each) => each === dot,
  ).length;

beforeAll(async () => {
  // Turn off periodic updates, so that the number of updates doesn't depend on the computer's speed.
  vi.spyOn(UpdateMaker.prototype, 'waitMs').mockReturnValue(Infinity);
  host.subscribe(
    (update) => Object.assign(screens, (last = update).screens),
    ['engine', 'swarm', 'raft', 'gossip', 'events', 'outline'],
  );
  await host.start();
});
afterAll(async () => {
  await host.stop();
  vi.restoreAllMocks();
});

it(
  'stays within its budgets for the first state, idle time and new tasks',
  { tags: ['slow'] },
  async () => {
    expect((await bytesIn(1)) / NODES).toBeLessThan(2200);
    expect((await bytesIn(5)) / 5).toBeLessThan(7500);
    await host.exec({ node: 'node1', command: 'docker service create -d --replicas 20 nginx' });
    expect((await bytesIn(10)) / 20).toBeLessThan(8000);
    expect([count('running'), count('idle')]).toEqual([20, NODES - 20]);
  },
);

it('has details only for the managers and the nodes that are asked for', async () => {
  host.subscribe(() => undefined, ['node:node42']);
  await bytesIn(1);
  expect(Object.keys(screens)).toEqual(['node1', 'node2', 'node3', 'node42']);
  expect(screens['node42']).toMatchObject({ info: { Name: 'node42' }, gossip: undefined });
  expect(Object.values(screens).filter(({ cluster }) => cluster)).toHaveLength(1);
});

it.each(
  sample(
    [
      [1, 'node60'],
      [6, 'node61'],
    ],
    2,
  ),
)('shows a rumor that spreads as theory predicts for fan-out %i', async (fanout, node) => {
  const stop = host.subscribe(() => undefined, [`rumor:${node}`]);
  for (const line of [`fanout ${fanout}`, `crash ${node}`]) await host.chaos(line);
  await bytesIn(6);
  stop();
  expect(last.outline).toMatchObject({ fanout, rumor: { about: node, state: 'suspect' } });
  const times = last.outline!.rumor!.heardMs.filter((ms) => ms >= 0).sort((a, b) => a - b);
  expect(times).toHaveLength(NODES - count('off'));
  // The first few gossip hops are very random, so measure the time between reaching 10% and 90% of the nodes.
  const rise = (times.at(-8)! - times[7]!) / 1000;
  const { shareAt, seconds } = theoryOf(times.length, last.outline!);
  // With so few nodes, the time for gossip to spread may differ from theory by a factor of 1.6. The test still
  // fails if the fan-out setting is ignored, because the default fan-out gives a factor of 1.9 or more.
  expect(shareAt((seconds + rise * 1.6) / 2)).toBeGreaterThan(0.9);
  expect(shareAt((seconds + rise / 1.6) / 2)).toBeLessThan(0.9);
});

it('marks a rack that is cut off, until that is undone', { tags: ['slow'] }, async () => {
  await host.chaos('partition rack2');
  await bytesIn(1);
  expect(last.nodes.filter(({ isCutOff }) => isCutOff)).toHaveLength(25);
  await host.chaos('undo');
  await bytesIn(1);
  expect(last.nodes.filter(({ isCutOff }) => isCutOff)).toEqual([]);
});

it('takes the records from another manager when the leader fails', async () => {
  await host.chaos('crash node1');
  await bytesIn(1);
  expect(screens['node1']).toMatchObject({ power: 'off', cluster: undefined });
  expect(clusterOf({ screens, printed: {} })?.nodes).toHaveLength(NODES);
});
