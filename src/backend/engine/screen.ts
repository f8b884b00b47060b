/**
 * Builds the state that the page shows for a node from its engine's responses. The records are the same as
 * for a simulated node, since both use the Engine API's types. Data that an engine doesn't expose, such as
 * the Raft log and its indexes, is empty or absent.
 */
import type {
  AilingContainer,
  ContainerSummary,
  GossipScreen,
  Network,
  NetworkResource,
  Node,
  NodeScreen,
  RaftScreen,
  SystemInfo,
} from '../../api/index.ts';
import type { RaftState } from './raft-log.ts';

export type Cluster = NonNullable<NodeScreen['cluster']>;

/** The results of the latest queries. Fields whose query got no response keep their previous value. */
export interface Answers {
  readonly info?: SystemInfo;
  readonly containers: NodeScreen['containers'];
  readonly images: NodeScreen['images'];
  readonly networks: NodeScreen['networks'];
  readonly cluster?: Cluster;
  readonly ailing?: readonly AilingContainer[];
}

export const NO_ANSWERS: Answers = { containers: [], images: [], networks: [] };

export interface Known {
  readonly name: string;
  readonly address: string;
  readonly power: 'on' | 'off';
  readonly answers: Answers;
  readonly raft: RaftState | undefined;
  /** Raft IDs by swarm node ID, taken from each manager's log. */
  readonly raftIds: ReadonlyMap<string, string>;
  /** The gossip members according to the engine's log. */
  readonly gossip?: GossipScreen['members'] | undefined;
}

export function screenOf(known: Known): NodeScreen {
  const { name, address, power, answers, raft, raftIds, gossip } = known;
  const { info, containers, images, networks, cluster, ailing = [] } = answers;
  const isMember = power === 'on' && (info?.Swarm.NodeID ?? '') !== '';
  const isManager = power === 'on' && info?.Swarm.ControlAvailable === true;
  return {
    name,
    address,
    power,
    info: power === 'on' ? info : undefined,
    containers: power === 'on' ? containers : [],
    images: power === 'on' ? images : [],
    networks: power === 'on' ? networks : [],
    cluster: isManager ? cluster : undefined,
    raft: isManager ? raftOf(raft, cluster?.nodes ?? [], info.Swarm.NodeID, raftIds) : undefined,
    gossip: isMember && gossip ? { members: gossip } : undefined,
    ...(power === 'on' && { timers: { deadlines: [], ailing } }),
  };
}

/** A container's name as the simulator reports it, which for a task lacks the task's ID. */
export const shortNameOf = ({ Names, Labels }: ContainerSummary): string =>
  Names[0]!.slice(1).replace(`.${Labels['com.docker.swarm.task.id']}`, '');

/** Converts a network from the Engine API to the form in which a manager stores it. */
export function swarmNetworkOf(network: NetworkResource): Network {
  const { Id, Name, Created, Driver, Options, Labels, Ingress, Internal, Attachable } = network;
  const driver = { Name: Driver, Options: Options ?? {} };
  return {
    // The Engine API doesn't expose a network's version.
    ID: Id,
    Version: {} as Network['Version'],
    CreatedAt: Created,
    UpdatedAt: Created,
    Spec: {
      Name,
      Labels: Labels ?? {},
      DriverConfiguration: driver,
      Ingress,
      Internal,
      Attachable,
    },
    DriverState: driver,
  };
}

function raftOf(
  state: RaftState | undefined,
  nodes: readonly Node[],
  self: string,
  raftIds: ReadonlyMap<string, string>,
): RaftScreen {
  const members = nodes.flatMap(({ ID, Description, ManagerStatus }) =>
    ManagerStatus
      ? {
          raftId: raftIds.get(ID) ?? ID,
          nodeId: ID,
          name: Description.Hostname || ID.slice(0, 12),
          address: ManagerStatus.Addr,
          reachable: ManagerStatus.Reachability === 'reachable',
        }
      : [],
  );
  // Until the Raft state has been read from the engine's log, use the node list to identify the leader.
  const listed = nodes.find(({ ManagerStatus }) => ManagerStatus?.Leader === true)?.ID;
  return {
    raftId: state?.raftId ?? self,
    role: state?.role ?? (listed === self ? 'leader' : 'follower'),
    term: state?.term ?? 0,
    votedFor: state?.votedFor ?? '',
    leader: state?.leader ?? (listed === undefined ? '' : (raftIds.get(listed) ?? listed)),
    log: [],
    members,
    progress: [],
    votes: [],
  };
}
