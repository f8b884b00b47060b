/** Lookups in the cluster model. */
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel, ManagerFacts, NodeFacts, ServiceFacts, TaskFacts } from './facts.ts';

const nodesByName = oncePer(
  (nodes: readonly NodeFacts[]) =>
    new Map<string | undefined, NodeFacts>(nodes.map((node) => [node.name, node])),
);
const tasksById = oncePer(
  (services: readonly ServiceFacts[]) =>
    new Map(services.flatMap(({ history }) => history.map((task) => [task.id, task] as const))),
);

export const nodeNamed = (
  { nodes }: Pick<ClusterModel, 'nodes'>,
  name: string | undefined,
): NodeFacts | undefined => nodesByName(nodes).get(name);

export const managerNamed = (
  { managers }: Pick<ClusterModel, 'managers'>,
  name: string | undefined,
): ManagerFacts | undefined => managers.find((manager) => manager.name === name);

export const serviceWithId = (
  { services }: Pick<ClusterModel, 'services'>,
  id: string,
): ServiceFacts | undefined => services.find((service) => service.id === id);

export const taskWithId = (
  { services }: Pick<ClusterModel, 'services'>,
  id: string,
): TaskFacts | undefined => tasksById(services).get(id);

/** How `docker node` commands can name a node. The name of one that left and joined again is ambiguous. */
export function nodeReference(model: Pick<ClusterModel, 'nodes' | 'swarms'>, name: string): string {
  const { record, swarm = -1 } = nodeNamed(model, name) ?? {};
  const named = model.swarms[swarm]?.records?.nodes.filter((n) => n.Description.Hostname === name);
  return !record || (named?.length === 1 && named[0]!.ID === record.ID) ? name : record.ID;
}

/** The TCP ports on which a node accepts connections from outside, in order. */
export const openPorts = ({ ports, meshPorts }: NodeFacts): number[] =>
  [...new Set([...ports, ...meshPorts])].sort((a, b) => a - b);

/** A node's role while it takes part in a swarm. One that is off, locked or still joining has none. */
export function activeRole({
  role,
  membership,
  unknown,
}: NodeFacts): 'leader' | 'manager' | 'worker' | undefined {
  const isActive = membership === 'active' || unknown === 'unreported' || role === 'leader';
  return isActive && role !== 'standalone' && role !== 'unknown' ? role : undefined;
}

/** Whether a node's Docker daemon is at work: it has power, and is neither frozen nor stopped. */
export const isRunningNode = ({ power, unknown }: Pick<NodeFacts, 'power' | 'unknown'>): boolean =>
  power === 'on' && unknown !== 'daemon-stopped';
