/** A summary of the cluster for the host page's scripts. */
import type { NodeScreen } from '../../api';
import { clusterRecords, leaderName } from '../state/session';
import { useCluster } from '../state/cluster-store';
import type { ClusterNode, ClusterService, ClusterState } from './embed-api';

export function clusterState(): ClusterState {
  const { clock, nodes, screens } = useCluster.getState();
  // The workers of a large cluster have no screens.
  const members = new Set(clusterRecords(screens)?.nodes.map((node) => node.Description.Hostname));
  return {
    seconds: clock.now / 1_000_000,
    isPaused: clock.paused,
    leader: leaderName(),
    nodes: nodes.map(({ name, power }) => ({
      name,
      isOn: power === 'on',
      role:
        !screens[name] && power === 'on' && members.has(name) ? 'worker' : roleOf(screens[name]),
    })),
    services: servicesOf(screens),
  };
}

function roleOf(screen: NodeScreen | undefined): ClusterNode['role'] {
  if (screen?.power !== 'on') return 'none';
  if (screen.raft?.role === 'leader') return 'leader';
  if (screen.info?.Swarm.LocalNodeState !== 'active') return 'none';
  return screen.info.Swarm.ControlAvailable ? 'manager' : 'worker';
}

function servicesOf(screens: Readonly<Record<string, NodeScreen>>): readonly ClusterService[] {
  const { services = [], tasks = [], nodes = [] } = clusterRecords(screens) ?? {};
  return services.map(({ ID, Spec }) => {
    const own = tasks.filter((task) => task.ServiceID === ID && task.DesiredState === 'running');
    const { Replicated, Global } = Spec.Mode;
    const everywhere = nodes.filter(({ Status }) => Status.State === 'ready').length;
    return {
      name: Spec.Name ?? '',
      image: (Spec.TaskTemplate.ContainerSpec?.Image ?? '').replace(/@sha256:.*$/, ''),
      running: own.filter(({ Status }) => Status.State === 'running').length,
      wanted: Global ? everywhere : (Replicated?.Replicas ?? 1),
    };
  });
}
