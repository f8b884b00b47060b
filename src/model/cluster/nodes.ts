/** Each node's power, engine and place in a swarm. */
import {
  PLACEHOLDER_LABEL,
  tcpPortsOf,
  type ObservedContainer,
  type Node,
  type NodeScreen,
} from '../../api/index.ts';
import type { ClusterReport, NodeState } from '../../host/index.ts';
import { oncePer } from '../../lib/base/index.ts';
import type { ClusterModel, ContainerFacts, EngineFacts, NodeFacts, SwarmFacts } from './facts.ts';
import { groupBy } from './groups.ts';
import { containerName } from './names.ts';
import { areLinked } from './network.ts';
import { rederive } from './share.ts';

/** A node before its tasks are known, which depend on it. */
export type Host = Omit<NodeFacts, 'tasks' | 'otherContainers'>;

type Consensus = Pick<ClusterModel, 'network' | 'managers' | 'swarms'>;

const NONE: readonly never[] = [];

/** A paused container keeps its processes and its ports. */
export const isUp = (state: string): boolean => state === 'running' || state === 'paused';

/** The API's container list has the health and the exit code only as parts of `Status`. */
export const containerOf = oncePer((record: ObservedContainer): ContainerFacts => {
  const { Id, Names, State, Status, Labels, Ports } = record;
  const health = /\((?:health: )?(healthy|unhealthy|starting)\)/.exec(Status)?.[1];
  const code = /\((-?\d+)\)/.exec(Status)?.[1];
  return {
    id: Id,
    name: containerName(Names[0]),
    state: State,
    health: health as ContainerFacts['health'],
    exitCode: code === undefined ? undefined : Number(code),
    ...(record.endedAs && { endedAs: record.endedAs }),
    isPlaceholder: Boolean(Labels[PLACEHOLDER_LABEL]),
    taskId: Labels['com.docker.swarm.task.id'],
    ports: isUp(State) ? (Ports ?? []).filter(({ PublicPort }) => PublicPort) : [],
    record,
  };
});

const containersOf = oncePer((records: readonly ObservedContainer[]) => records.map(containerOf));

function engineOf(screen: NodeScreen | undefined): EngineFacts | undefined {
  if (!screen?.info || screen.isUnattached) return undefined;
  const { info, containers, images, networks } = screen;
  return { info, containers: containersOf(containers), images, networks };
}

const indexOf = oncePer((records: readonly Node[]) => ({
  byId: new Map(records.map((record) => [record.ID, record])),
  byName: groupBy(records, ({ Description }) => Description.Hostname),
}));

/** A node that left and joined again has several records, of which all but one are Down. */
function recordIn({ records }: SwarmFacts, name: string, info: NodeScreen['info']) {
  if (!records) return undefined;
  const { byId, byName } = indexOf(records.nodes);
  if (info?.Swarm.NodeID) return byId.get(info.Swarm.NodeID);
  const named = byName.get(name);
  return named?.find(({ Status }) => Status.State !== 'down') ?? named?.at(-1);
}

export function hostsOf(
  { nodes, screens }: ClusterReport,
  consensus: Consensus,
  before: readonly Host[] = [],
): Host[] {
  const { network, managers, swarms } = consensus;
  const meshPorts = swarms.map(({ records }) => tcpPortsOf([], records?.services ?? []));
  // Tasks change far more often than anything that a node depends on.
  const common = [
    network,
    JSON.stringify([
      meshPorts,
      managers.map(({ name, swarm, standing }) => [name, swarm, standing]),
    ]),
    ...swarms.flatMap(({ leader, records }) => [leader, records?.nodes]),
  ];
  return nodes.map((node, i) => {
    const screen = screens[node.name];
    return rederive(before[i], [node, screen, ...common], () =>
      hostOf(node, screen, consensus, meshPorts),
    );
  });
}

function hostOf(
  node: NodeState,
  reported: NodeScreen | undefined,
  consensus: Consensus,
  meshPorts: readonly (readonly number[])[],
): Host {
  const { managers, swarms } = consensus;
  const { name, address, faults } = node;
  const crashed = reported?.crashed;
  const isOff = (node.power === 'off' && !node.isHostUp) || crashed !== undefined;
  const isStopped = node.isHostUp || reported?.isStopping;
  const screen = isOff || isStopped ? undefined : reported;
  const engine = engineOf(screen);
  const manager = managers.find((each) => each.name === name);
  const listed = manager?.swarm ?? swarms.findIndex((each) => recordIn(each, name, screen?.info));
  const record = swarms[listed] && recordIn(swarms[listed], name, screen?.info);
  const own = screen?.info?.Swarm.LocalNodeState;
  const swarm = listed < 0 || own === 'inactive' ? undefined : listed;
  const unknown = isOff ? 'off' : isStopped ? 'daemon-stopped' : 'unreported';
  const isInMesh = swarm !== undefined && (own ? own === 'active' : unknown === 'unreported');
  return {
    name,
    address,
    power: isOff ? 'off' : node.frozen ? 'frozen' : 'on',
    crashed,
    isReinstalled: screen?.isReinstalled === true,
    allowsPlaceholders: node.allowsPlaceholders === true,
    faults,
    engine,
    unknown: engine ? undefined : unknown,
    role: roleOf(screen, record?.Spec.Role ?? (manager && 'manager')),
    membership: own === 'inactive' && record ? 'left' : (own ?? 'unknown'),
    swarm,
    record,
    isDown: record?.Status.State === 'down',
    isCutOff: swarm !== undefined && isCutOff(node, swarm, consensus),
    standing: manager?.standing,
    ports: engine
      ? tcpPortsOf(
          engine.containers.map(({ ports }) => ({ Ports: ports })),
          [],
        )
      : NONE,
    meshPorts: isInMesh ? meshPorts[swarm]! : NONE,
    gossip: screen?.gossip?.members,
    probe: screen?.gossip?.probe,
  };
}

function roleOf(
  screen: NodeScreen | undefined,
  recorded: Node['Spec']['Role'] | undefined,
): Host['role'] {
  if (screen?.raft) return screen.raft.role === 'leader' ? 'leader' : 'manager';
  const { LocalNodeState, ControlAvailable } = screen?.info?.Swarm ?? {};
  if (LocalNodeState === 'active') return ControlAvailable ? 'manager' : 'worker';
  return LocalNodeState === 'inactive' ? 'standalone' : (recorded ?? 'unknown');
}

function isCutOff(node: NodeState, swarm: number, { network, managers, swarms }: Consensus) {
  if (node.isCutOff) return true;
  const { leader } = swarms[swarm]!;
  if (leader === undefined || network.faulty.length === 0) return false;
  if (areLinked(network, node.name, leader)) return false;
  // A worker's agent can use any manager, which forwards to the leader. A manager's agent uses only its own.
  if (managers.some(({ name }) => name === node.name)) return true;
  return !managers.some(
    (via) =>
      via.swarm === swarm && via.standing === 'commits' && areLinked(network, node.name, via.name),
  );
}
