/** A summary of a run's nodes, from which the list draws a thumbnail. */
import type { ClusterState } from '../state/cluster-store';
import type { RunPicture } from './kept-run';

/** A thumbnail can't show more. */
const MAX = 24;

export function pictureOf({ nodes, screens }: ClusterState): RunPicture {
  return nodes.slice(0, MAX).map(({ name, power }) => {
    const screen = screens[name];
    const running = screen?.containers.filter(({ State }) => State === 'running') ?? [];
    return { name, state: power === 'off' ? 'off' : stateOf(screen), containers: running.length };
  });
}

function stateOf(screen: ClusterState['screens'][string] | undefined) {
  if (screen?.raft?.role === 'leader') return 'leader';
  const swarm = screen?.info?.Swarm;
  if (swarm?.LocalNodeState !== 'active') return 'alone';
  return swarm.ControlAvailable ? 'manager' : 'worker';
}
