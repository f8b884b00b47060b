/**
 * Determinism of the full simulated node on every Node.js host: the same seed and inputs give the same hash.
 */
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createHost, runTrace, type HostKind } from '../create.ts';
import type { SimulatedHost } from '../protocol/sim-host.ts';
import { installBuiltWorkers } from '../testdata/built-threads.ts';

const hosts: SimulatedHost[] = [];
let takeAway = () => {};

beforeAll(async () => {
  takeAway = await installBuiltWorkers('workers/cluster.ts', 'workers/hash.ts');
});
afterAll(async () => {
  for (const host of hosts) await host.stop();
  takeAway();
});

const UNTIL_US = 20_000_000;

async function hashOn(kind: HostKind, workers?: number): Promise<string> {
  return (await runOn(kind, workers)).hash;
}

async function runOn(kind: HostKind, workers?: number) {
  const some = workers === undefined ? {} : { workers };
  const host = createHost(kind, {
    seed: 2,
    nodes: 3,
    hub: 'stand-in',
    speed: 0,
    paused: true,
    ...some,
  });
  hosts.push(host);
  const failed = new Promise<never>((_resolve, reject) => {
    host.onFailure((message) => reject(new Error(message)));
  });
  const hash = await Promise.race([runTrace(host, { nodes: 3, untilUs: UNTIL_US }), failed]);
  return { host, hash };
}

it('has the same hash inline, on two and three workers', async () => {
  const inline = await hashOn('inline');
  expect(await hashOn('pool', 2)).toBe(inline);
  expect(await hashOn('worker')).toBe(inline);
}, 300_000);

it(
  'reaches exactly the same state after seeking back and forward',
  { tags: ['slow'] },
  async () => {
    const { host, hash } = await runOn('inline');
    for (const history of [UNTIL_US - 1, UNTIL_US / 2, 0]) {
      await host.seek(history);
      await host.seek(UNTIL_US);
      expect(await host.traceHash()).toBe(hash);
    }
  },
);

it(
  'has the same hash with steady traffic, inline and in workers',
  { tags: ['slow'], timeout: 300_000 },
  async () => {
    const withTraffic = async (kind: HostKind) => {
      const host = createHost(kind, { seed: 2, nodes: 2, hub: 'real', paused: true, workers: 2 });
      hosts.push(host);
      await host.start();
      await host.exec({ node: 'node2', command: 'docker run -d -p 80:80 nginx; sleep 1' });
      await host.chaos('traffic 80 20 on node1 node2');
      const { stdout } = await host.exec({ node: 'node1', command: 'sleep 1; chaos traffic' });
      expect(stdout).toContain('nginx: 10');
      return host.traceHash();
    };
    expect(await withTraffic('pool')).toBe(await withTraffic('inline'));
  },
);
