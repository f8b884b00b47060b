/**
 * The dependencies of the leader's components and of a node's agent, and the components that a leader runs.
 * Models the fields of swarmkit's `manager.Manager` that `becomeLeader` passes on, and `agent.Config`.
 */
import type { NodeDescription, PlacementXray } from '../../api/index.ts';
import type { PublicRoot } from './ca/root.ts';
import type { Runtime } from '../../lib/base/index.ts';
import type { Executor, ExecutorListener, LogLine, LogOptions } from './seams.ts';
import type { Store, StoredNetwork, StoredNode, StoredTask, SwarmClock } from './store/index.ts';

/**
 * The route to an agent, as its dispatcher sees it. An agent may have reached us through another manager that
 * forwards messages (swarmkit's Raft proxy). Responses take the same route back.
 */
export interface AgentRoute {
  /** LAN address of the agent's node. */
  readonly address: string;
  /** LAN address of the forwarding manager; '' if there is none. */
  readonly via: string;
  /** The node ID in the agent's certificate. */
  readonly nodeId: string;
}

/** A manager as the agents know it (swarmkit `api.Peer`). */
export interface Remote {
  readonly nodeId: string;
  /** The manager's address and port, such as "192.168.0.11:2377". */
  readonly address: string;
}

/**
 * Everything that a leader component needs. Created for each period of leadership and discarded when it ends.
 */
export interface ManagerContext {
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  readonly store: Store;
  /** Our own node's ID. */
  readonly nodeId: string;
  /** Generates a new random ID for tasks, sessions and so on. */
  newId(): string;
  /** The managers that agents may use now: the members of the Raft cluster. */
  managers(): readonly Remote[];
  /** Sends a message to an agent, back along the route that the agent's own messages arrived on. */
  sendToAgent(route: AgentRoute, label: string, message: unknown): void;
  /**
   * The running component with that name ("dispatcher", "logbroker"), for components that depend on another.
   */
  part(name: string): LeaderComponent | undefined;
}

/**
 * A component that only the leader runs. `stop` releases its timers and listeners, and it is never restarted.
 */
export interface LeaderComponent {
  /** A unique name, such as "dispatcher" or "scheduler". */
  readonly name: string;
  start(): void;
  stop(): void;
  /**
   * Handles a message from an agent to the leader (channel 'dispatcher'). Returns true if it was for this
   * component.
   */
  receiveFromAgent?(route: AgentRoute, message: unknown): boolean;
  /** Scheduler only: explains why a task is pending; undefined if it isn't. Read-only. */
  explainTask?(id: string): PlacementXray | undefined;
  /** Called when managers join or leave, so that sessions can notify their agents. */
  managersChanged?(): void;
}

export type LeaderComponentConstructor = new (context: ManagerContext) => LeaderComponent;

/** An API client's log request: all tasks of a service, or one task. */
export interface LogRequest {
  readonly serviceId: string | undefined;
  readonly taskId: string | undefined;
  readonly options: LogOptions;
}
/** The receiver of the log lines of one subscription, implemented by the API handler that requested them. */
export interface LogSink {
  lines(
    from: { readonly nodeId: string; readonly serviceId: string; readonly taskId: string },
    lines: readonly LogLine[],
  ): void;
  /**
   * Called when the subscription ends, either because it failed with `error` or because all nodes have finished
   * sending logs. With `--follow`, the nodes never finish.
   */
  end(error: string): void;
}
/** The API's interface to the 'logbroker' component (swarmkit `manager/logbroker`). */
export interface LogBroker extends LeaderComponent {
  /** Starts streaming the requested logs to `sink`, and returns the subscription's ID. */
  subscribeLogs(request: LogRequest, sink: LogSink): string;
  unsubscribeLogs(id: string): void;
}

/**
 * The dependencies of a node's agent. The agent lives as long as the node is in a swarm and its daemon is
 * running.
 */
export interface AgentContext {
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  readonly nodeId: string;
  readonly executor: Executor;
  newId(): string;
  /**
   * Returns the engine's current node description, which the agent sends when it registers with the
   * dispatcher.
   */
  describe(): NodeDescription;
  /**
   * The managers that the agent may contact, as learned from the dispatcher session or read from the node's
   * disk. Never empty after a join.
   */
  remotes(): readonly Remote[];
  /**
   * Sends a message to the dispatcher on a manager. The manager's LAN address is the host part of the address
   * in `remote`.
   */
  sendToManager(remote: Remote, label: string, message: unknown): void;
  readonly owner: AgentOwner;
  /**
   * The agent's task storage on the node's disk. If it is absent, the agent forgets its tasks when the daemon
   * restarts.
   */
  readonly storage?: TaskStorage;
}

/**
 * An agent's tasks on disk, so that they survive a restart of the daemon (swarmkit `agent/storage.go`, a
 * bolt database). Secrets and configs are never stored. A write need not be awaited.
 */
export interface TaskStorage {
  /** Reads the tasks that were assigned when the daemon stopped, with their last status. */
  load(): readonly StoredTask[];
  put(task: StoredTask): void;
  remove(taskId: string): void;
}

/** Callbacks through which the swarm agent notifies the node that runs it. */
export interface AgentOwner {
  /**
   * Called when the dispatcher session delivers this node's own node object, which reflects any change to its
   * desired or observed role.
   */
  onNodeUpdate(node: StoredNode, networks: readonly StoredNetwork[], dataPathPort?: number): void;
  onManagers(remotes: readonly Remote[]): void;
  /** Called with the root certificate that the cluster now trusts. */
  onRoot(root: PublicRoot): void;
  /**
   * Called when the agent's session with a manager breaks, so that the agent picks this manager less often
   * (swarmkit's `remotes.Observe` with a negative weight).
   */
  onSessionEnd(remote: Remote, error: string): void;
  onSessionBegin(remote: Remote): void;
  /** Called when the swarm no longer knows this node, so that registration fails with "node not found". */
  onNodeRemoved(): void;
}

/**
 * The interface through which a node controls its swarm agent. The node also forwards executor events to the
 * agent through it.
 */
export interface NodeAgent extends ExecutorListener {
  start(): void;
  /** Stops the agent, which sends nothing afterward. Its tasks' containers keep running. */
  stop(): void;
  /** Handles a message from the dispatcher, forwarded by the manager at that LAN address. */
  receive(fromAddress: string, message: unknown): void;
  /**
   * Ends the agent's sessions that go through the manager at `address`, because the connection broke or that
   * manager has no leader.
   */
  connectionLost(address: string, error: string): void;
  /** Called when the node's description has changed (labels, plugins). */
  descriptionChanged(): void;
}
export type NodeAgentConstructor = new (context: AgentContext) => NodeAgent;
