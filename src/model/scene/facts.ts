/**
 * Scenes: the facts that the stage draws. A scene is plain data, and omits details such as addresses so that
 * it is readable on a projector.
 */
import type { ContainerLoad, EntryChange, GossipScreen } from '../../api/index.ts';
import type { AppMap } from '../app-map/index.ts';
import type { AnswerTimes } from '../cluster/answer-times.ts';
import type { Dot } from '../cluster/dots.ts';
import type { Side, UpdateFacts } from '../cluster/facts.ts';
import type { InFlightFacts, TimerFacts } from '../cluster/wait-facts.ts';

/** A short label on a node, a task, a service or the network. */
export type SceneNote =
  | { readonly kind: 'disk-full' | 'down' | 'drain' | 'no-quorum' }
  | { readonly kind: 'no-room' | 'port-in-use' | 'no-node' | 'no-image' | 'unhealthy' | 'stopped' }
  /** Earlier simulator builds don't report the time. */
  | { readonly kind: 'wrong-clock' | 'slow-disk'; readonly time?: string }
  /** On a node: a single replica's volume. It is new unless the service has started on that node. */
  | { readonly kind: 'volume'; readonly isNew: boolean }
  /** On a node: it has the service's image, which may be in no registry. */
  | { readonly kind: 'has-image' }
  | { readonly kind: 'host-port'; readonly port: number }
  | { readonly kind: 'container'; readonly name: string }
  | { readonly kind: 'behind'; readonly entries: number }
  | { readonly kind: 'exit'; readonly code: number }
  | { readonly kind: 'version'; readonly tag: string; readonly image: string }
  | { readonly kind: 'update'; readonly state: UpdateFacts['state'] }
  | { readonly kind: 'memory-limit' | 'reservation'; readonly bytes: number }
  | { readonly kind: 'loss'; readonly permille: number }
  | { readonly kind: 'delay'; readonly us: number }
  /** A label that an earlier simulator build has already worded. */
  | { readonly kind: 'recorded'; readonly text: string };

export interface SceneTask {
  readonly id: string;
  /** Such as "web.2". Scenes of earlier releases lack it. */
  readonly name?: string;
  /** See `TaskPhase`. Here, `stale` includes a task that is stopping. `frozen`: it would be running. */
  readonly state:
    | 'running'
    | 'frozen'
    | 'starting'
    | 'pending'
    | 'failed'
    | 'lost'
    | 'stale'
    | 'unknown';
  /** The reason that it failed or is pending, or else its host port or version. */
  readonly note?: SceneNote | undefined;
}

export interface SceneService {
  readonly name: string;
  /** Replica counts, as the managers see them. */
  readonly running: number;
  readonly desired: number;
  /** The number that really run, if the managers count more. */
  readonly actual?: number;
  /** The state of its last update, or its memory settings. */
  readonly note?: SceneNote | undefined;
  readonly pending: readonly SceneTask[];
}

export interface SceneWrite {
  readonly change: EntryChange;
  readonly isCommitted: boolean;
  /** Set where terms tell the entries apart: for rivals at one log position, and for a new leader's entry. */
  readonly term?: number;
}

export interface SceneNode {
  readonly name: string;
  readonly power: 'on' | 'off' | 'frozen';
  /** A manager that isn't running has no Raft role, so it is just `manager`. '': it isn't in the swarm. */
  readonly role: 'leader' | 'candidate' | 'follower' | 'manager' | 'worker' | '';
  /** Its fault or unusual state. */
  readonly note?: SceneNote | undefined;
  readonly term?: number;
  /** The fraction of this manager's election timeout that has passed, from 0 to 1. */
  readonly timer?: number;
  /** For a follower: its leader or, if it has none, the candidate that it voted for. */
  readonly follows?: string | undefined;
  readonly votes?: number;
  /** For a follower: the seconds since its election timer was reset. */
  readonly waited?: number;
  /** It runs, but sends nothing. */
  readonly isSilent?: true;
  /** A snapshot has replaced the start of its log. */
  readonly hasSnapshot?: true;
  /** Its log entries at the positions that the scene shows, which are the same for all managers; null for none. */
  readonly writes: readonly (SceneWrite | null)[];
  /** The other nodes that have answered the latest requests that it received. */
  readonly forwardsTo?: readonly string[];
  readonly tasks: readonly SceneTask[];
  /** The outcome of the latest `chaos traffic` requests sent to this node. */
  readonly entry?: 'answered' | 'failed' | undefined;
  /** The node's Docker version. Set only if the nodes run different versions, or one has been upgraded. */
  readonly version?: string | undefined;
}

export interface SceneQuorum extends Pick<Side, 'reachable' | 'total' | 'hasQuorum'> {
  /** There is a quorum, but the only leader isn't part of it. */
  readonly isLeaderCutOff?: boolean;
}

type Member = Pick<GossipScreen['members'][number], 'state' | 'incarnation'>;

/** Nodes are names here, not addresses. */
export interface SceneGossip {
  /** Each node's member list. */
  readonly beliefs: Readonly<Record<string, Readonly<Record<string, Member>>>>;
  readonly probe?: (GossipScreen['probe'] & { readonly from: string }) | undefined;
}

/** The image of node1's newest container, and the containers that share it, oldest first. */
export interface SceneLayers {
  readonly image: string;
  readonly imageBytes: number;
  readonly freeBytes: number;
  readonly containers: readonly {
    readonly name: string;
    readonly bytes: number;
    readonly exitCode?: number | undefined;
  }[];
}

export interface SceneLoad {
  readonly isShortOfCpu: boolean;
  /** The running ones, by the ID of their `SceneTask`. `owner` is the name of the service, if there is one. */
  readonly tasks: Readonly<
    Record<string, { readonly name: string; readonly owner: string; readonly load: ContainerLoad }>
  >;
  /** `from` is the first second of the request chart. */
  readonly clients: (AnswerTimes & { readonly rate: number; readonly from: number }) | undefined;
}

export interface Scene {
  /** The virtual time of a recorded scene, for its `inFlight` and `timers`. A live one follows the clock. */
  readonly now?: number;
  /** Absent without requests. A still keeps only the latest few of its `lives`. */
  readonly inFlight?: InFlightFacts;
  /** Absent if there are none. */
  readonly timers?: readonly TimerFacts[];
  /** Set only if the scene is about load. */
  readonly load?: SceneLoad | undefined;
  /** Set only for the App view. */
  readonly app?: AppMap;
  /** Set only in a what-if: the nodes that are marked Down, whatever their note says. */
  readonly down?: readonly string[];
  /** Set only for the Layers view. */
  readonly layers?: SceneLayers | undefined;
  /** Set only for the Gossip view. */
  readonly gossip?: SceneGossip;
  /** Set only for a large cluster, which has no `partitions`: its nodes, and how many are listed as Down. */
  readonly racks?: { readonly dots: readonly Dot[]; readonly down: number };
  /** The groups of nodes that a network partition separates. Without a partition, all nodes are in one group. */
  readonly partitions: readonly (readonly SceneNode[])[];
  /** The quorum of each partition; null for one without managers. */
  readonly quorums: readonly (SceneQuorum | null)[];
  /** Whether a leader can commit writes. */
  readonly acceptsWrites: boolean;
  /** The cut links within the partitions. Each entry is one direction of a link. */
  readonly cuts: readonly (readonly [from: string, to: string])[];
  /** The worst packet loss or delay on any link. */
  readonly network?: SceneNote | undefined;
  readonly isRegistryDown: boolean;
  readonly service: SceneService | undefined;
  /** Counts of answered and failed `chaos traffic` requests: in total, and for each recent second. */
  readonly requests?: {
    readonly port: number;
    readonly answered: number;
    readonly failed: number;
    readonly seconds: readonly (readonly [answered: number, failed: number])[];
    /** The seconds that the chart has room for, if those are more than usual. */
    readonly span?: number;
  };
}
