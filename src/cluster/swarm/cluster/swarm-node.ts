/**
 * The entry point to one node's swarm subsystem (moby `daemon/cluster.Cluster`): HTTP handlers, messages from
 * other daemons, startup and shutdown. It holds at most one `NodeLife`.
 */
import {
  type ApiRefusal,
  dispatch,
  type ApiCall,
  type Node,
  type NodeScreen,
  type Task,
  type SwarmStatus,
} from '../../../api/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';
import {
  SECRET_ROUTES,
  isShownNetwork,
  SERVICE_ROUTES,
  SWARM_ROUTES,
  configAnswer,
  nodeAnswer,
  secretAnswer,
  serviceAnswer,
  taskAnswer,
  type ControlRequest,
  type LogStream,
} from '../control/index.ts';
import type { LogRequest, LogSink } from '../leader.ts';
import { PORT_CLOSED, type RpcReply } from '../rpc/index.ts';
import type { ConsensusFactory, Executor, ExecutorEvent, SwarmTransport } from '../seams.ts';
import { SwarmClock, type StoredNode, type StoredTask } from '../store/index.ts';
import type { SwarmDisk } from './identity.ts';
import type { LocalNode } from './local-node.ts';
import { LOCAL_ROUTES } from './local-routes.ts';
import { LOG_ROUTES } from './log-routes.ts';
import { LogStreams } from './log-streams.ts';
import { NodeLife, type LifeParts } from './node-life.ts'; // deferred
import type { SwarmHost } from './swarm-host.ts';
import { StatusRequest, type StatusReceiver } from './status.ts';
import * as texts from './texts.ts';

export interface SwarmNodeDeps {
  readonly runtime: Runtime;
  /** The Unix time, in microseconds, that corresponds to virtual time 0. */
  readonly epochUs: number;
  readonly wallClock?: { now(): number };
  /** The node's LAN address. */
  readonly address: string;
  /** The swarm state on the node's disk, which survives power-off. */
  readonly disk: SwarmDisk;
  readonly transport: SwarmTransport;
  readonly consensus: ConsensusFactory;
  readonly executor: Executor;
  readonly host: SwarmHost;
}

export class SwarmNode implements LocalNode {
  readonly parts: LifeParts;
  life: NodeLife | undefined;
  /** The daemon was a member of a swarm when it began to shut down. */
  isStopping = false;
  private readonly logs: LogStreams;

  constructor(deps: SwarmNodeDeps) {
    const { runtime, address, disk, transport, consensus, executor, host } = deps;
    const clock = new SwarmClock(runtime, deps.epochUs, deps.wallClock);
    this.parts = { runtime, clock, address, disk, transport, consensus, executor, host };
    this.logs = new LogStreams(this.parts, this);
  }

  // --- power

  /** Called when the daemon starts. Resumes from the state on disk. */
  boot(): void {
    const { identity, fault } = this.parts.disk;
    if (!identity && fault?.effect !== 'error') return;
    this.life = new NodeLife(this.parts);
    if (fault?.effect === 'error') this.life.cannotStart(fault.error!);
    else this.life.resume(identity!, false);
  }

  /** Graceful shutdown of the daemon. No other node is notified, as in real Docker. */
  shutdown(): void {
    this.isStopping ||= this.life !== undefined;
    this.life?.stop();
    this.life = undefined;
  }

  powerOff(): void {
    this.shutdown();
  }

  // --- input

  /** Handles an API call if it is for a swarm endpoint. Returns whether it was. */
  handle(call: ApiCall): boolean {
    return (
      dispatch(LOCAL_ROUTES, this, call) ||
      dispatch(SWARM_ROUTES, this, call) ||
      dispatch(SERVICE_ROUTES, this, call) ||
      dispatch(LOG_ROUTES, this, call) ||
      dispatch(SECRET_ROUTES, this, call)
    );
  }

  receive(from: string, channel: 'raft' | 'dispatcher' | 'control', message: unknown): void {
    if (channel === 'control' && this.logs.receive(from, message)) return;
    if (this.life && this.life.status !== 'locked') this.life.receive(from, channel, message);
    // Nothing is listening on the swarm port.
    else if ((message as { rpc?: string }).rpc !== 'closed')
      this.parts.transport.send(from, 'control', 'refused', PORT_CLOSED);
  }

  reset(from: string): void {
    this.logs.reset(from);
    this.life?.reset(from);
  }

  persisted(token: number): void {
    this.life?.persisted(token);
  }

  onExecutor(event: ExecutorEvent): void {
    this.life?.onExecutor(event);
  }

  // --- methods for the HTTP handlers

  managerRefusal(): ApiRefusal | undefined {
    const { life } = this;
    if (!life || (life.status === 'error' && !life.manager)) return texts.ERR_NOT_MANAGER_OUTSIDE;
    if (life.status === 'locked') return texts.ERR_LOCKED;
    if (life.isManager) return undefined;
    return life.manager || life.isJoiningRaft ? texts.ERR_MANAGER_PREPARED : notManager(life);
  }

  controlCall(request: ControlRequest, reply: RpcReply): void {
    const manager = this.life?.manager;
    if (!manager) return reply.failed(texts.ERR_NOT_MANAGER_OUTSIDE, 'answer');
    manager.callLeader('control', request, reply, this.parts.address);
  }

  /**
   * Sends a control request that workers may make too, such as attaching a container to a network. It goes
   * through this node's own manager if there is one, or else through a remote manager.
   */
  agentCall(request: ControlRequest, reply: RpcReply): void {
    if (this.life?.manager) return this.controlCall(request, reply);
    if (!this.life) return reply.failed(texts.ERR_NOT_MANAGER_OUTSIDE, 'answer');
    this.life.callManager(request, reply);
  }

  newName(): string {
    return this.parts.host.newName();
  }
  localNetwork(name: string): 'predefined' | 'local' | undefined {
    return this.parts.host.localNetwork(name);
  }
  subscribeLogs(request: LogRequest, sink: LogSink): LogStream {
    return this.logs.open(request, sink);
  }

  /** Leaves the swarm and erases all swarm state. */
  leave(): void {
    const { executor, consensus, disk, host } = this.parts;
    this.life?.stop();
    this.life = undefined;
    for (const { taskId } of executor.adopt()) {
      executor.terminate(taskId);
      executor.remove(taskId);
    }
    consensus.erase();
    disk.erase();
    host.swarmLeft();
  }

  // --- status for other modules

  /** Requests the `Swarm` part of `docker info`. It queries the leader, so it may take a while. */
  requestStatus(receiver: StatusReceiver): void {
    const status = this.statusNow();
    if (!status.ControlAvailable) return receiver.onSwarmStatus(status);
    const request = new StatusRequest(status, receiver);
    this.controlCall({ method: 'swarm.info', params: {} }, request);
  }

  /** The swarm status for `docker info`, without the fields that only the leader knows. */
  statusNow(): SwarmStatus {
    if (this.life) return this.life.localStatus();
    return {
      NodeID: '',
      NodeAddr: '',
      LocalNodeState: 'inactive',
      ControlAvailable: false,
      Error: '',
      RemoteManagers: null,
    };
  }

  /** Returns this manager's own store contents and Raft state, for display on the page. Has no side effects. */
  observe(): NodeScreen['cluster'] {
    const manager = this.life?.manager;
    if (!manager) return undefined;
    const { store, consensus } = manager;
    const members = consensus.members();
    return {
      nodes: store
        .all('node')
        .map((node) =>
          members.some(({ nodeId }) => nodeId === node.ID)
            ? nodeAnswer(node, members)
            : shownWorker(node),
        ),
      services: store.all('service').map(serviceAnswer),
      tasks: store.all('task').map(shownTask),
      networks: store.all('network').filter(isShownNetwork),
      secrets: store.all('secret').map(secretAnswer),
      configs: store.all('config').map(configAnswer),
    };
  }
}

/**
 * Cache of the API object for each stored task, which is immutable. An unchanged task keeps the same object, so
 * code that compares two observations of the node can skip it with `===`.
 */
const shownTasks = new WeakMap<StoredTask, Task>();

function shownTask(task: StoredTask): Task {
  if (!shownTasks.has(task)) shownTasks.set(task, taskAnswer(task));
  return shownTasks.get(task)!;
}

const shownWorkers = new WeakMap<StoredNode, Node>();

function shownWorker(node: StoredNode): Node {
  if (!shownWorkers.has(node)) shownWorkers.set(node, nodeAnswer(node, []));
  return shownWorkers.get(node)!;
}

function notManager(life: NodeLife): ApiRefusal {
  const isJoining = life.nodeId === '';
  return isJoining ? texts.ERR_NOT_MANAGER_OUTSIDE : texts.ERR_NOT_MANAGER_WORKER;
}
