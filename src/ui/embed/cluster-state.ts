/** A summary of the cluster for the host page's scripts. */
import { activeRole } from '../../model/index.ts';
import { useCluster } from '../state/cluster-store.ts';
import type { ClusterState } from './embed-api.ts';

export function clusterState(): ClusterState {
  const { clock, model } = useCluster.getState();
  const ready = model.nodes.filter(({ record }) => record?.Status.State === 'ready').length;
  return {
    seconds: clock.now / 1_000_000,
    isPaused: clock.paused,
    leader: model.leader,
    nodes: model.nodes.map((node) => ({
      name: node.name,
      isOn: node.power !== 'off' && node.unknown !== 'daemon-stopped',
      role: activeRole(node) ?? 'none',
    })),
    services: model.services.map(({ name, image, mode, believedRunning, desired }) => ({
      name,
      image,
      running: believedRunning,
      wanted: mode === 'global' ? ready : desired,
    })),
  };
}
