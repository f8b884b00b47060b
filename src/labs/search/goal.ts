/** A store's promise, as a check states it, and the replicas that must keep it. */
import { replicasAmong, type ContainerSummary, type NodeScreen } from '../../api/index.ts';
import type { StoreApi, Trial } from '../../api/index.ts';

export type StorePromise =
  | { readonly kind: 'durable' | 'fresh' }
  | { readonly kind: 'convergent'; readonly withinUs: number };

export interface StoreGoal {
  readonly port: number;
  readonly promise: StorePromise;
  readonly api?: StoreApi | undefined;
  /** The check passes when a trial breaks the promise. */
  readonly expectsFailure?: boolean;
  /** A lab's search loses unsynced writes only if one of its stored trials does. */
  readonly isInLab?: boolean;
  /** The lab's stored trials. */
  readonly trials: readonly Trial[];
}

type Screens = Readonly<Record<string, NodeScreen>>;

/** Tells one start of a container from another. A restart keeps the ID, but makes new network endpoints. */
function startOf({ Id, Created, NetworkSettings }: ContainerSummary): string {
  const endpoints = Object.values(NetworkSettings.Networks).map(({ EndpointID }) => EndpointID);
  return [Id, Created, ...endpoints].join(' ');
}

export function replicasOf(screens: Screens, port: number): { node: string; id: string }[] {
  const nodes = Object.values(screens).filter(({ power }) => power === 'on');
  return replicasAmong(nodes, port).map(({ node, container }) => ({
    node,
    id: startOf(container),
  }));
}

/** Whether the replicas are tasks of a service, and which nodes manage the swarm. */
export function swarmOf(screens: Screens, port: number) {
  const nodes = Object.values(screens);
  return {
    isService: replicasAmong(nodes, port).some(
      ({ container }) => 'com.docker.swarm.service.id' in container.Labels,
    ),
    managers: nodes.flatMap(({ name, info }) => (info?.Swarm?.ControlAvailable ? name : [])),
  };
}
