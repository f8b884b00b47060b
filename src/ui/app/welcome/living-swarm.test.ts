import { expect, test, vi } from 'vitest';
import { host } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { selectScene } from '../../views/swarm/model';
import { startSwarm, still } from './living-swarm';

vi.mock(import('../../../host/create'), async (original) => {
  const real = await original();
  return { ...real, createHost: (_kind, options) => real.createHost('inline', options) };
});
vi.mock('../../state/mode', () => ({ hasBackend: () => false }));
vi.mock('../../state/pace', () => ({ afterDrawing: () => Promise.resolve() }));

test('the still has the picture that the live swarm starts with', async () => {
  const scene = selectScene(still.getState());
  expect(scene.nodes.map(({ tiles }) => tiles.length)).toEqual([2, 2, 2]);
  await startSwarm();
  const live = selectScene(useCluster.getState());
  await host().stop();
  expect(live).toEqual(scene);
});
