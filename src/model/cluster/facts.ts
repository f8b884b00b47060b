/** The types of the cluster model. A fact that didn't change keeps its identity from one model to the next. */
import type {
  ActiveFault,
  ContainerLoad,
  ContainerSummary,
  GossipScreen,
  ImageSummary,
  NetworkResource,
  Node,
  NodeScreen,
  RaftRole,
  RaftScreen,
  RequestReport,
  Service,
  SystemInfo,
  Task,
  TaskState,
} from '../../api/index.ts';
import type { Fault } from '../../sim/loop/index.ts';
import type { InFlightFacts, TimerFacts } from './wait-facts.ts';

/** One manager's copy of the swarm's objects, as the Engine API returns them. */
export type SwarmRecords = NonNullable<NodeScreen['cluster']>;

export interface ClusterModel {
  readonly nodes: readonly NodeFacts[];
  /** The nodes that report their engines and links. In a large cluster, the managers and the opened nodes. */
  readonly detailed: readonly NodeFacts[];
  readonly network: NetworkFacts;
  /** Everything that `chaos list` shows and `chaos mend` ends, with its place and its repair. */
  readonly faults: readonly ActiveFault[];
  /** The managers of all swarms, in node order. Unlike `nodes`, these change with every Raft tick. */
  readonly managers: readonly ManagerFacts[];
  /** There is usually one, or two if the user ran `swarm init` twice. */
  readonly swarms: readonly SwarmFacts[];
  /** The leader with the highest term. It may have lost its quorum. */
  readonly leader: string | undefined;
  /** The leader's records or, without a leader, those of the manager that has committed the most. */
  readonly records: SwarmRecords | undefined;
  /** The services of all swarms, oldest first. */
  readonly services: readonly ServiceFacts[];
  /** The results of `chaos traffic`. Undefined before it starts, and after it was stopped and reset. */
  readonly requests: RequestFacts | undefined;
  /** Load changes many times a second, so it isn't part of `nodes` and `services`. */
  readonly load: LoadFacts;
  /** The requests of `chaos traffic` and of the user's commands that are under way, or have just ended. */
  readonly inFlight: InFlightFacts;
  /** The timers of broken or changing objects, in the order in which they act. A large cluster has none. */
  readonly timers: readonly TimerFacts[];
  readonly calls: CallFacts;
}

/** The calls between programs, which `appMapOf` joins. */
export interface CallFacts {
  /** Whether one container has called another. */
  readonly exist: boolean;
  /** The calls that each running node has made, while a view subscribes to that topic. */
  readonly byNode: Readonly<Record<string, NonNullable<NodeScreen['calls']>>>;
}

/** Names are those of services, and of containers that belong to none. */
export interface LoadFacts {
  /** False for real engines and earlier simulator builds, whose load is unknown. */
  readonly isMeasured: boolean;
  /** By container ID. Idle containers are left out. */
  readonly containers: Readonly<Record<string, ContainerLoad>>;
  /** The names that have a queue or are short of CPU time, or recently were. */
  readonly strained: readonly string[];
  /** The names that have a queue because they lack CPU time, with their requests per second. */
  readonly behind: readonly {
    readonly name: string;
    readonly arriving: number;
    readonly answered: number;
  }[];
}

/** One direction of a link. */
export interface LinkFacts {
  readonly from: string;
  readonly to: string;
  /** Nothing gets through: the link is cut, or loses every packet. */
  readonly isCut: boolean;
  readonly isSlow: boolean;
  readonly delayUs: number;
  readonly lossPermille: number;
}

export interface NetworkFacts {
  /** Every link that the host reports. A link that isn't listed is healthy. */
  readonly links: readonly LinkFacts[];
  /** The links that are cut, slow or lossy. */
  readonly faulty: readonly LinkFacts[];
  /** The groups of detailed nodes that no packet can leave or enter. A whole network is one group. */
  readonly partitions: readonly (readonly string[])[];
}

/**
 * A manager's ability to change the swarm.
 * - `commits`: a write that is sent to it now gets committed.
 * - `disk-full`: its leader has a quorum, but a full disk will make the next write fail.
 * - `no-leader`: it reaches a majority, but no leader that does.
 * - `no-quorum`: it reaches neither a majority nor a leader that does.
 * - `down`: it is powered off or frozen, or its daemon is stopped.
 * - `unknown`: it is still joining, or a real engine doesn't say.
 */
export type Standing = 'commits' | 'disk-full' | 'no-leader' | 'no-quorum' | 'down' | 'unknown';

export interface ManagerFacts {
  readonly name: string;
  /** The index in `swarms`. */
  readonly swarm: number;
  /** `stopped`: the node has power, but its manager isn't running. */
  readonly state: RaftRole | 'off' | 'frozen' | 'stopped';
  /** If the manager is off or stopped, its last known state. Without one, the term is 0 and the log is empty. */
  readonly raft: RaftScreen;
  readonly standing: Standing;
  /** The number of running members that it reaches in both directions, including itself. */
  readonly reachable: number;
  /** The number of members. */
  readonly total: number;
  /** For a follower: its leader or, if it has none, the candidate that it voted for. */
  readonly follows: string | undefined;
  /** Seconds until a leader without a quorum steps down. */
  readonly stepsDownIn: number | undefined;
  /** The number of the leader's log entries that it lacks. */
  readonly behind: number;
  /** Its own copy, which may be out of date. */
  readonly records: SwarmRecords | undefined;
}

/** Managers that are connected by two-way links. One that is down stays with those that it would reach. */
export interface Side {
  readonly managers: readonly string[];
  /** The number of members that its working leader reaches or, without one, that its best candidate does. */
  readonly reachable: number;
  readonly total: number;
  readonly hasQuorum: boolean;
  /** Its leader, if that leader can commit. */
  readonly leader: string | undefined;
}

export interface SwarmFacts {
  /** The leader with the highest term. It may have lost its quorum. */
  readonly leader: string | undefined;
  readonly sides: readonly Side[];
  readonly hasQuorum: boolean;
  readonly records: SwarmRecords | undefined;
  /** Set while no manager runs. `records` are then the last ones that a manager reported. */
  readonly isFromDisk?: true;
}

export interface ContainerFacts {
  readonly id: string;
  /** Without the task ID that Docker appends: "web.3". */
  readonly name: string;
  readonly state: ContainerSummary['State'];
  readonly health: 'healthy' | 'unhealthy' | 'starting' | undefined;
  /** Set if it has exited or is restarting. */
  readonly exitCode: number | undefined;
  /** Set if it was killed for lack of memory, or was unhealthy when it exited. Real nodes know only the latter. */
  readonly endedAs?: 'oom' | 'unhealthy';
  readonly isPlaceholder: boolean;
  readonly taskId: string | undefined;
  /** Its published ports that are bound now. A real engine also lists those of a container that lost power. */
  readonly ports: ContainerSummary['Ports'];
  readonly record: ContainerSummary;
}

export interface EngineFacts {
  readonly info: SystemInfo;
  /** Newest first, as in `docker ps -a`. */
  readonly containers: readonly ContainerFacts[];
  readonly images: readonly ImageSummary[];
  readonly networks: readonly NetworkResource[];
}

export interface NodeFacts {
  readonly name: string;
  readonly address: string;
  readonly power: 'on' | 'off' | 'frozen';
  /** The internal simulator error that powered it off. */
  readonly crashed: string | undefined;
  /** Docker was upgraded or downgraded on this node. */
  readonly isReinstalled: boolean;
  readonly allowsPlaceholders: boolean;
  readonly faults: readonly Fault[];
  /** Undefined if the engine's contents are unknown, which doesn't mean that it is empty. */
  readonly engine: EngineFacts | undefined;
  /** The reason that `engine` is unknown. `unreported`: the node is starting, or isn't detailed or attached. */
  readonly unknown: 'off' | 'daemon-stopped' | 'unreported' | undefined;
  /** Its role in its own view or, if its engine is unknown, in the managers' records. */
  readonly role: 'leader' | 'manager' | 'worker' | 'standalone' | 'unknown';
  /** `left`: it has left the swarm, but the managers still list it. */
  readonly membership: 'active' | 'pending' | 'locked' | 'error' | 'inactive' | 'left' | 'unknown';
  /** The index in `swarms`. */
  readonly swarm: number | undefined;
  /** Its entry in `docker node ls`, which stays after it has left or lost power. */
  readonly record: Node | undefined;
  /** The managers list it as Down. */
  readonly isDown: boolean;
  /** Cut links keep it from its swarm's leader, even by way of another manager. */
  readonly isCutOff: boolean;
  /** Undefined unless it is a manager. */
  readonly standing: Standing | undefined;
  /** Its tasks that are worth drawing. */
  readonly tasks: readonly TaskFacts[];
  /** The containers to draw beside `tasks`: standalone ones, and running ones whose task no manager lists. */
  readonly otherContainers: readonly ContainerFacts[];
  /** The TCP ports that its own containers publish now. */
  readonly ports: readonly number[];
  /** The TCP ports of the routing mesh on this node. */
  readonly meshPorts: readonly number[];
  /** Its gossip member list, while a view subscribes to that topic. */
  readonly gossip: GossipScreen['members'] | undefined;
  readonly probe?: GossipScreen['probe'];
}

/**
 * A task's state, from both its node's and the leader's point of view.
 * - `pending`: it has no node.
 * - `replacing`: it waits to replace a task that failed.
 * - `stopping`: it runs, and its node gets the order to stop it.
 * - `stale`: the leader has given it up, but it runs on, because its node doesn't get the order.
 * - `lost`: the leader's record says that it runs or starts, but it doesn't.
 * - `unknown`: its node reports nothing, and the leader's record may be out of date.
 */
export type TaskPhase =
  | 'pending'
  | 'starting'
  | 'replacing'
  | 'running'
  | 'stopping'
  | 'stale'
  | 'lost'
  | 'failed'
  | 'complete'
  | 'stopped'
  | 'unknown';

export interface TaskFacts {
  readonly id: string;
  /** The name that Docker prints, such as "shop_web.3". */
  readonly name: string;
  readonly serviceId: string;
  readonly node: string | undefined;
  readonly phase: TaskPhase;
  /** The state in the leader's records. */
  readonly believed: TaskState;
  /** The state of its container. `off`: its node has no power. */
  readonly actual: ContainerFacts['state'] | 'absent' | 'off' | 'unknown';
  readonly container: ContainerFacts | undefined;
  /** Set if its container is up, but gets no CPU time because its node is frozen. */
  readonly isFrozen?: true;
  /** It is part of the service's desired state. */
  readonly isWanted: boolean;
  /** It doesn't match the service's current spec. */
  readonly isOld: boolean;
  /** The image without its digest, and its tag: "nginx:1.25" and "1.25". */
  readonly image: string;
  readonly version: string;
  /** The task that failed or exited before it in its slot. Set only until this task runs. */
  readonly replaces: TaskFacts | undefined;
  readonly record: Task;
}

export interface UpdateFacts {
  readonly state: NonNullable<Service['UpdateStatus']>['State'];
  /** The tasks of this update that failed or exited. After a rollback, they are its reason. */
  readonly failed: readonly TaskFacts[];
}

export interface ServiceFacts {
  readonly id: string;
  readonly name: string;
  readonly stack: string | undefined;
  /** The name without the prefix of its stack. */
  readonly shortName: string;
  /** The index in `swarms`. */
  readonly swarm: number;
  readonly mode: 'replicated' | 'global' | 'job';
  readonly image: string;
  /** The tags of all its tasks, including those that have ended, oldest first. */
  readonly versions: readonly string[];
  readonly desired: number;
  /** The number of wanted tasks that really run; for a job, that are complete. */
  readonly running: number;
  /** The number of those that match the current spec. */
  readonly current: number;
  /** The number of wanted tasks that run according to the leader. */
  readonly believedRunning: number;
  /** The number that `docker service ls` prints. It includes unwanted tasks until their node reports their end. */
  readonly listedRunning: number;
  /** The number of wanted tasks that have a node, but don't run yet. */
  readonly starting: number;
  readonly update: UpdateFacts | undefined;
  /** The TCP ports that it publishes through the routing mesh. */
  readonly ports: readonly number[];
  /** The tasks worth drawing, by slot: the wanted ones, those that may still run, and a dead slot's last one. */
  readonly tasks: readonly TaskFacts[];
  /** Every task on record, oldest first. */
  readonly history: readonly TaskFacts[];
  readonly record: Service;
}

export interface RequestFacts {
  readonly answered: number;
  readonly failed: number;
  /** For each node that the latest requests were sent to: `failed` if any of its last three did. */
  readonly entries: Readonly<Record<string, 'answered' | 'failed'>>;
  readonly report: RequestReport;
}
