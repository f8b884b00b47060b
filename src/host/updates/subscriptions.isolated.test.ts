/**
 * Tests that subscribers get the topics they ask for, and that a node's state is read only if a subscribed
 * topic changed.
 */
import { afterEach, expect, it, vi } from 'vitest';
import { SCREEN_PARTS, type InFlightReport, type NodeScreen } from '../../api/index.ts';
import { SECOND_US } from '../../lib/base/index.ts';
import { NodeMachine } from '../../sim/node/machine.ts';
import type { Topic } from '../protocol/cluster-host.ts';
import { createHost } from '../create.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';

let host: SimulatedHost;
afterEach(async () => {
  await host.stop();
  vi.restoreAllMocks();
});

async function run(node: string, command: string): Promise<string> {
  const { exitCode, stdout, stderr } = await host.exec({ node, command });
  expect(exitCode, stderr).toBe(0);
  return stdout.trim();
}

async function startSwarm(): Promise<void> {
  host = createHost('inline', { seed: 1, nodes: 3, hub: 'real', paused: true });
  await host.start();
  await run('node1', 'docker swarm init --advertise-addr eth0');
  const token = await run('node1', 'docker swarm join-token -q worker');
  for (const node of ['node2', 'node3'])
    await run(node, `docker swarm join --token ${token} node1:2377`);
}

function subscribe(topics?: readonly Topic[]) {
  const screens: Record<string, NodeScreen> = {};
  const stop = host.subscribe((update) => Object.assign(screens, update.screens), topics);
  return { screens, stop };
}

it('reads no node while nobody subscribes', async () => {
  const observe = vi.spyOn(NodeMachine.prototype, 'observe');
  await startSwarm();
  await host.refresh();
  expect(observe).not.toHaveBeenCalled();
});

it('sends the same waits and timers after a rewind', { tags: ['slow'] }, async () => {
  await startSwarm();
  await run('node1', 'docker service create -q --replicas 3 -p 80:80 nginx:1.28');
  await run('node1', 'chaos traffic 80 10; sleep 3; chaos crash node2; sleep 3');
  const screens: Record<string, NodeScreen> = {};
  let inFlight: InFlightReport | undefined;
  host.subscribe((update) => {
    Object.assign(screens, update.screens);
    ({ inFlight } = update);
  });
  const at = (await host.clock()).now + SECOND_US / 2;
  const look = async () => {
    await host.refresh();
    return { inFlight, timers: screens['node1']!.timers };
  };
  await host.runTo(at);
  const first = await look();
  expect(first.inFlight!.waiting).toHaveLength(1);
  expect(first.timers!.deadlines.map(({ kind }) => kind)).toContain('heartbeat');
  await host.runTo(at + 20 * SECOND_US);
  expect((await look()).inFlight!.waiting).toEqual([]);
  await host.seek(at);
  expect(await look()).toEqual(first);
});

it('sends gossip only while a subscriber asks for it', { tags: ['slow'] }, async () => {
  await startSwarm();
  await run('node1', 'sleep 5');
  const page = subscribe(['engine', 'swarm']);
  await vi.waitFor(() => expect(page.screens['node1']?.cluster?.nodes).toHaveLength(3));
  expect(page.screens['node1']).toMatchObject({ gossip: undefined, raft: undefined });
  const view = subscribe(['gossip']);
  await vi.waitFor(() => expect(view.screens['node2']?.gossip?.members).toHaveLength(3));
  view.stop();
  await host.clock();
  const observe = vi.spyOn(NodeMachine.prototype, 'observe');
  await host.refresh();
  expect(observe.mock.calls).toEqual(Array.from({ length: 3 }, () => [['engine', 'swarm']]));
});

it(
  'misses no change by skipping the parts whose revision is the same',
  { tags: ['slow'] },
  async () => {
    await startSwarm();
    const stale: string[] = [];
    const seen = new Map<string, { revision: readonly unknown[] | undefined; text: string }>();
    const { step } = Object.getOwnPropertyDescriptors(NodeMachine.prototype);
    // After every simulation step, check that each part of the node's state changes only if its revision does.
    // Skip the engine, whose revision misses some changes (see `Machine.revision`).
    vi.spyOn(NodeMachine.prototype, 'step').mockImplementation(function (
      this: NodeMachine,
      ...input
    ) {
      const outputs = step.value!.apply(this, input);
      for (const part of SCREEN_PARTS.filter((each) => each !== 'engine')) {
        const key = `${part} of ${this.config.name}`;
        const now = { revision: this.revision(part), text: JSON.stringify(this.observe([part])) };
        const before = seen.get(key);
        const isSame =
          now.revision?.length === before?.revision?.length &&
          now.revision?.every((value, at) => value === before!.revision![at]);
        if (isSame && now.text !== before!.text) stale.push(key);
        seen.set(key, now);
      }
      return outputs;
    });
    await run(
      'node1',
      'docker node promote node2 node3; docker service create -q --name web --replicas 2 nginx',
    );
    await host.chaos('crash node1');
    await host.runTo((await host.clock()).now + 40 * SECOND_US);
    await run('node2', 'docker node demote node1; docker service rm web');
    await run('node3', 'docker swarm leave --force');
    expect(seen.size).toBe(15);
    expect(stale).toEqual([]);
  },
);

it('shows a new container while the cluster runs', { tags: ['slow'] }, async () => {
  await startSwarm();
  const { screens } = subscribe(['engine']);
  await run('node2', 'docker pull -q nginx');
  host.resume();
  await run('node2', 'docker run -d --name web nginx');
  await vi.waitFor(
    () => expect(screens['node2']?.containers).toMatchObject([{ State: 'running' }]),
    20_000,
  );
});

it('reports the time after a seek in which no node ran', { tags: ['slow'] }, async () => {
  host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
  let shown = -1;
  host.subscribe(({ clock }) => (shown = clock.now));
  await host.start();
  for (const at of [10 * SECOND_US, 10 * SECOND_US + 5, 10 * SECOND_US + 10]) {
    await host.seek(at);
    await expect.poll(() => shown, { timeout: 10_000 }).toBe(at);
  }
});
