/**
 * The interfaces the swarm needs from other modules. node/ connects them: `Proposer` to raft/, `Executor` to
 * engine/, `SwarmTransport` to the LAN.
 */
import type { RaftScreen, Task, TaskState } from '../../api/index.ts';

/**
 * The replicated log that the store writes through (swarmkit `manager/state/proposer.go`). Each `propose` is
 * followed by exactly one call to the owner's `committed` or `refused`.
 */
export interface Proposer {
  /**
   * Proposes store changes for the Raft log; only the leader may do so. `token` identifies the proposal in
   * the `committed` or `refused` callback.
   */
  propose(changes: readonly StoreChange[], token: number, proposal: Proposal): void;
  /** The log's current commit index, used as the version of the objects written next. */
  readonly commitIndex: number;
  readonly isLeader: boolean;
}

/** One store change as recorded in the log. `object` is a frozen record. */
export interface StoreChange {
  readonly op: 'create' | 'update' | 'remove';
  readonly table: TableName;
  readonly object: { readonly ID: string };
}
/** Details of a transaction that only the page's Raft view needs. */
export interface Proposal {
  readonly summary: string;
  readonly isByClient: boolean;
  /** The records before the transaction. */
  readonly store: { get(table: TableName, id: string): unknown };
}
export type TableName = 'cluster' | 'node' | 'service' | 'task' | 'network' | 'secret' | 'config';

/**
 * Runs a task's container (swarmkit `agent/exec`, moby `daemon/cluster/executor/container`). Each command
 * completes asynchronously with one event to `ExecutorListener`.
 */
export interface Executor {
  /** Pulls the image if needed and creates the networks and the container. Emits `prepared`. */
  prepare(task: Task, secrets: ExecutorFiles): void;
  /**
   * Starts the container. Emits `started` (once healthy, if it has a health check), and `exited` when it
   * ends.
   */
  start(task: Task): void;
  /**
   * Removes the task's DNS and routing mesh records, waits, sends SIGTERM, then SIGKILL after the grace
   * period. Emits `stopped`.
   */
  shutdown(task: Task): void;
  /** Sends SIGKILL immediately. */
  terminate(taskId: string): void;
  /** Removes the container and emits `removed`. An unknown task is not an error. */
  remove(taskId: string): void;
  /** Lists the engine's existing task containers after a daemon restart. */
  adopt(): readonly {
    readonly taskId: string;
    readonly state: TaskState;
    readonly exitCode: number;
  }[];
  /** Streams a task's container logs, from now or from the start, as `log` events. */
  followLogs(taskId: string, subscription: string, options: LogOptions): void;
  stopLogs(subscription: string): void;
}
/** A secret or a config that the executor provides to a task. */
export interface ExecutorFile {
  readonly id: string;
  readonly name: string;
  readonly data: string;
  /** True if the secret or config has a template driver, so its content is expanded for each task. */
  readonly isTemplate: boolean;
}
export interface ExecutorFiles {
  readonly secrets: readonly ExecutorFile[];
  readonly configs: readonly ExecutorFile[];
}
export interface LogOptions {
  readonly stdout: boolean;
  readonly stderr: boolean;
  readonly follow: boolean;
  /** Number of log lines to return, counted from the end; -1 for all. */
  readonly tail: number;
  /** The start of the requested log range, in Unix nanoseconds as a decimal string; '' for no limit. */
  readonly since: string;
}
export interface LogLine {
  readonly stream: 'stdout' | 'stderr';
  /** The log line's timestamp, in RFC 3339 format with nanoseconds. */
  readonly timestamp: string;
  readonly data: Uint8Array;
}

export type ExecutorEvent =
  | { readonly kind: 'prepared'; readonly taskId: string; readonly containerId: string }
  | {
      readonly kind: 'started';
      readonly taskId: string;
      readonly containerId: string;
      readonly pid: number;
      /** The task's host-mode ports, with the port numbers that the node chose. */
      readonly ports: readonly {
        readonly target: number;
        readonly published: number;
        readonly protocol: 'tcp' | 'udp' | 'sctp';
      }[];
    }
  /** The container exited without being asked to, or failed its health check, in which case `error` says so. */
  | {
      readonly kind: 'exited';
      readonly taskId: string;
      readonly exitCode: number;
      readonly error: string;
    }
  /** The container has stopped because the agent asked it to. */
  | { readonly kind: 'stopped'; readonly taskId: string; readonly exitCode: number }
  | { readonly kind: 'removed'; readonly taskId: string }
  /** The executor failed to run the task. `message` replaces the task's status message. */
  | {
      readonly kind: 'failed';
      readonly taskId: string;
      readonly error: string;
      readonly message?: string;
    }
  | { readonly kind: 'log'; readonly subscription: string; readonly lines: readonly LogLine[] }
  | { readonly kind: 'log-end'; readonly subscription: string; readonly error: string };

export interface ExecutorListener {
  onExecutor(event: ExecutorEvent): void;
}

/** Transport between the swarm components of two nodes, modeling gRPC on port 2377. */
export interface SwarmTransport {
  /**
   * Sends a message to the Docker daemon at a LAN address. The message is silently lost if the link is down.
   * If that host is up but its daemon is not running, the sender's `onReset` is called.
   */
  send(address: string, channel: 'dispatcher' | 'control', label: string, message: unknown): void;
}

// --- the replicated log, which node/consensus implements on top of raft/

/** A Raft cluster member as recorded in the log (swarmkit `api.RaftMember`). */
export interface ConsensusMember {
  readonly raftId: string;
  readonly nodeId: string;
  /** The member's address and port, such as "192.168.0.11:2377". */
  readonly address: string;
}
export interface ConsensusMemberState extends ConsensusMember {
  /**
   * Whether messages reach the member, as far as this manager knows. A manager always counts itself as
   * reachable.
   */
  readonly reachable: boolean;
  readonly leader: boolean;
}

/** The ways in which a manager's Raft log can be initialized. */
export type ConsensusStart =
  | { readonly kind: 'bootstrap'; readonly nodeId: string; readonly address: string }
  | {
      readonly kind: 'join';
      readonly self: ConsensusMember;
      readonly members: readonly ConsensusMember[];
    }
  /** Restore the Raft log from disk. */
  | { readonly kind: 'restart' }
  /** Restore the Raft log from disk and make this manager the only member of the cluster. */
  | { readonly kind: 'force-new-cluster' };

/** Notified when a membership change finishes. */
export interface ConsensusReply {
  done(member: ConsensusMember, members: readonly ConsensusMember[]): void;
  failed(error: { readonly code: string; readonly desc: string }): void;
}

/** Snapshot settings: `docker swarm update --snapshot-interval`, plus those only the API can change. */
export interface SnapshotSettings {
  /** Number of log entries between two snapshots. */
  readonly interval: number;
  /** Number of entries before a snapshot that are kept in the log for slow followers. */
  readonly entriesKept: number;
}

/** The callbacks through which the Raft log reaches its manager. */
export interface ConsensusOwner {
  applyEntry(changes: readonly StoreChange[]): void;
  committed(token: number): void;
  refused(token: number, reason: 'lost-leadership' | 'stopped'): void;
  /** Returns the store's full contents as frozen data. */
  snapshot(): unknown;
  /** The swarm's snapshot settings; undefined until the swarm has settings. */
  snapshotSettings(): SnapshotSettings | undefined;
  restore(data: unknown): void;
  /** Called when we become leader and have applied the whole log, or when we lose leadership. */
  leadershipChanged(isLeader: boolean): void;
  /** Called when the known leader changes, possibly to none. */
  leaderChanged(): void;
  membersChanged(): void;
  /** Called on first contact with the cluster: entries or a snapshot arrived, or we became leader. */
  ready(): void;
  /** Called when the cluster reports that this member was removed. */
  removed(): void;
}

export interface Consensus extends Proposer {
  /**
   * Applies the state saved on disk and starts the Raft tick timer. From then on, the log's owner receives
   * callbacks.
   */
  start(): void;
  readonly raftId: string;
  /** The current leader, as far as we know. */
  leader(): ConsensusMember | undefined;
  /** True if there has been no leader for more than 10 Raft ticks. */
  readonly quorumIsLost: boolean;
  members(): readonly ConsensusMemberState[];
  /**
   * Adds a Raft member (on the leader only). The leader first checks that it can reach the joining manager, then
   * changes the Raft membership.
   */
  addMember(nodeId: string, address: string, reply: ConsensusReply): void;
  removeMember(raftId: string, reply: ConsensusReply): void;
  /** swarmkit `CanRemoveMember`: whether a quorum would be reachable without that member. */
  canRemoveMember(raftId: string): boolean;
  /** Transfers leadership to a random reachable member. */
  transferLeadership(): void;
  receive(fromAddress: string, message: unknown): void;
  reset(fromAddress: string): void;
  /** Called when one of our disk writes is durable. */
  persisted(token: number): void;
  stop(): void;
  screen(nameOf: (nodeId: string) => string): RaftScreen;
}

/** Creates Raft logs on this node's disk. Their contents survive a power-off. */
export interface ConsensusFactory {
  create(owner: ConsensusOwner, start: ConsensusStart): Consensus;
  hasState(): boolean;
  erase(): void;
  /**
   * Handles a message for a manager that has no Raft log yet, so that a joining manager can answer health
   * checks.
   */
  receiveEarly(fromAddress: string, message: unknown): void;
}
