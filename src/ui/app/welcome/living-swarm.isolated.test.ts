import { afterAll, expect, test, vi } from 'vitest';
import { host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { selectScene } from '../../views/swarm/model.ts';
import { nodeToPlayOn, startSwarm, still } from './living-swarm.ts';

vi.mock(import('../../../host/create.ts'), async (original) => {
  const real = await original();
  return { ...real, createHost: (_kind, options) => real.createHost('inline', options) };
});
vi.mock('../../state/mode.ts', () => ({ hasBackend: () => false }));
vi.mock('../../state/pace.ts', () => ({ afterDrawing: () => Promise.resolve() }));

afterAll(() => host().stop());

test('the still matches the live swarm, and free play starts on a node that is on', async () => {
  const scene = selectScene(still.getState());
  expect(scene.nodes.map(({ tiles }) => tiles.length)).toEqual([2, 2, 2]);
  await startSwarm();
  const live = selectScene(useCluster.getState());
  expect(live).toEqual(scene);
  expect(nodeToPlayOn()).toBe('node1');
  await host().chaos('crash node1');
  await syncState();
  expect(nodeToPlayOn()).toBe('node2');
});
