import { expect, test } from 'vitest';
import { SECOND_US } from '../../lib/base/index.ts';
import { createHost } from '../create.ts';
import { InlineCluster } from '../inline/index.ts';
import type { SandboxStep } from '../protocol/sandbox-data.ts';

const run = (command: string) => [{ node: 'node1', command }];
const STEPS: readonly SandboxStep[] = [
  { commands: run('docker swarm init --advertise-addr eth0'), keep: 1 },
  { commands: run('docker service create --name web --replicas 2 nginx:alpine') },
  { forUs: 90 * SECOND_US },
  { chaos: ['crash node1'], forUs: SECOND_US },
  { restore: 1 },
];

test(
  'the reports that a host puts together from changes are those of the sandbox',
  { tags: ['slow'] },
  async () => {
    const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', paused: true });
    await host.start();
    const sandbox = await host.sandbox();
    const seen = [];
    for (const step of STEPS) {
      const { containers, cluster } = (await sandbox.step(step)).report.screens['node1']!;
      seen.push([cluster?.services.length, containers.map(({ Status }) => /minute/.test(Status))]);
    }
    await sandbox.close();
    await host.stop();
    expect(seen).toEqual([
      [0, []],
      [1, [false, false]],
      [1, [true, true]],
      [undefined, []],
      [0, []],
    ]);
  },
);

test('a quick step still sees a container exit', async () => {
  const sandbox = new InlineCluster({ nodes: 1 }).sandbox();
  const stateAfter = async (step: SandboxStep) =>
    (await sandbox.step(step)).report.screens['node1']!.containers[0]!.State;
  expect(await stateAfter({ commands: run('docker run -d alpine sleep 5') })).toBe('running');
  expect(await stateAfter({ forUs: 10 * SECOND_US, isQuick: true })).toBe('exited');
});
