/**
 * The state that the page shows for each node, from that node's own point of view. Managers may disagree, and
 * that disagreement is what we teach. Records that also exist in Docker use the API's own types.
 */
import type { ContainerSummary, ImageSummary, NetworkResource, SystemInfo } from './engine-wire.ts';
import type { Config, Network, Node, Secret, Service, Task } from './swarm-wire.ts';
import type { CallEdge, CallLogScreen } from './calls.ts';
import type { EntryChange } from './entry-change.ts';
import type { LoadScreen } from './load.ts';
import type { TimersScreen } from './node-timers.ts';

export type RaftRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

export interface RaftLogEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: 'empty' | 'command' | 'membership';
  /** The name of the store transaction, which tells entries apart. The page shows `change` instead. */
  readonly summary: string;
  /** The ID of the external input (such as a typed command) that led to this entry; 0 if none did. */
  readonly cause: number;
  /** Earlier simulator builds lack this, so read it with the model's `entryChange`. */
  readonly change?: EntryChange;
}
export interface RaftMember {
  readonly raftId: string;
  readonly nodeId: string;
  readonly name: string;
  readonly address: string;
  /** Whether this node's Raft transport can reach the member. */
  readonly reachable: boolean;
}
/** A manager's Raft state. The optional fields are absent for a real engine, which doesn't expose them. */
export interface RaftScreen {
  readonly raftId: string;
  readonly role: RaftRole;
  readonly term: number;
  /** The Raft ID of the member that this node voted for in this term; '' if it hasn't voted. */
  readonly votedFor: string;
  /** The Raft ID of the leader that this node knows; '' if it knows none. */
  readonly leader: string;
  /** The virtual time at which this node learned of the current leader. */
  readonly leaderSince?: number;
  readonly commit?: number;
  readonly applied?: number;
  readonly lastIndex?: number;
  /** A snapshot has replaced the entries before this one. */
  readonly firstIndex?: number;
  /** A write is waiting for disk space, and the manager sends nothing until it is done. */
  readonly isStalled?: true;
  /** The most recent Raft log entries (at most 50), oldest first. */
  readonly log: readonly RaftLogEntry[];
  readonly members: readonly RaftMember[];
  /** Ticks since the election timer was reset, and the tick count at which it fires. */
  readonly electionElapsed?: number;
  readonly electionTimeout?: number;
  /** The election timeout before it is randomized, which is also the time between a leader's quorum checks. */
  readonly electionTicks?: number;
  /** Leader only: each follower's replication progress. */
  readonly progress: readonly {
    readonly raftId: string;
    readonly match: number;
    readonly next: number;
    readonly state: 'probe' | 'replicate' | 'snapshot';
    readonly active: boolean;
  }[];
  /** Candidate only: votes so far. */
  readonly votes: readonly { readonly raftId: string; readonly granted: boolean }[];
}

export interface GossipScreen {
  /** The node's latest probe that was fired by hand or got no ack in time. Nodes are addresses. */
  readonly probe?: {
    readonly target: string;
    readonly helpers: readonly string[];
    readonly ackedBy: string | undefined;
  };
  readonly members: readonly {
    readonly name: string;
    readonly address: string;
    readonly state: 'alive' | 'suspect' | 'dead' | 'left';
    /** The member's gossip incarnation number. Absent for a real engine, which doesn't expose it. */
    readonly incarnation?: number;
  }[];
}

/** Everything that the page shows about one node. */
export interface NodeScreen {
  readonly name: string;
  readonly address: string;
  readonly power: 'on' | 'off';
  /** The internal simulator error that crashed the node. Set until the node is powered on again. */
  readonly crashed?: string;
  /** The node is known only from the managers' records, so its containers and images are unknown. */
  readonly isUnattached?: boolean;
  /** Docker was upgraded or downgraded on this node. */
  readonly isReinstalled?: boolean;
  /** A swarm member's daemon is shutting down. Its `info` says `inactive`, although it hasn't left. */
  readonly isStopping?: boolean;
  readonly info: SystemInfo | undefined;
  readonly containers: readonly ObservedContainer[];
  readonly images: readonly ImageSummary[];
  readonly networks: readonly NetworkResource[];
  /** This manager's copy of the swarm's state. Set only on managers. */
  readonly cluster:
    | {
        readonly nodes: readonly Node[];
        readonly services: readonly Service[];
        readonly tasks: readonly Task[];
        readonly networks: readonly Network[];
        readonly secrets: readonly Secret[];
        readonly configs: readonly Config[];
      }
    | undefined;
  readonly raft: RaftScreen | undefined;
  readonly gossip: GossipScreen | undefined;
  /** The TCP ports that the node's containers publish. A manager adds those of the routing mesh. */
  readonly ports?: readonly number[];
  readonly load?: LoadScreen;
  readonly timers?: TimersScreen;
  /** Whether a container here has been called by another since the node started. */
  readonly hasCalls?: true;
  /** The latest such pairs, as `CALLER>CALLED` with the containers' IDs. */
  readonly callers?: readonly string[];
  readonly calls?: Readonly<Record<string, CallEdge>>;
  readonly callLog?: CallLogScreen;
}

export interface ObservedContainer extends ContainerSummary {
  /** Set if it was killed for lack of memory, or was unhealthy when it exited. Real nodes know only the latter. */
  readonly endedAs?: 'oom' | 'unhealthy';
}

/** The parts of a node's displayed state (`NodeScreen`) that can be read separately, with their fields. */
export const SCREEN_FIELDS = {
  engine: ['info', 'containers', 'images', 'networks'],
  swarm: ['cluster'],
  raft: ['raft'],
  gossip: ['gossip'],
  ports: ['ports'],
  load: ['load', 'hasCalls', 'callers'],
  calls: ['calls'],
  'call-log': ['callLog'],
  timers: ['timers'],
} as const satisfies Record<string, readonly (keyof NodeScreen)[]>;
export type ScreenPart = keyof typeof SCREEN_FIELDS;
/** The parts of a node's state that are read only for a subscriber that names them. */
export const EXTRA_PARTS: readonly ScreenPart[] = ['ports', 'calls', 'call-log'];
/** The parts that are read by default. */
export const SCREEN_PARTS: readonly ScreenPart[] = [
  'engine',
  'swarm',
  'raft',
  'gossip',
  'load',
  'timers',
];
