/**
 * This node's membership in a swarm, from `init` or `join` until `leave`: the node's identity, its agent and,
 * if it is a manager, its manager components. Models swarmkit `node/node.go` and moby's `noderunner.go`.
 */
import type {
  NodeAvailability,
  NodeDescription,
  NodeRole,
  SwarmStatus,
} from '../../../api/index.ts';
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import { issueFor, publicRoot, type IssuedCertificate, type PublicRoot } from '../ca/index.ts';
import type { AgentContext, AgentOwner, NodeAgent, Remote, TaskStorage } from '../leader.ts';
import { NODE_AGENT } from '../leader-parts.ts';
import {
  ERR_DEADLINE,
  PORT_CLOSED,
  splitHostPort,
  RpcHub,
  isPortClosed,
  refusedConnection,
  type Failure,
  type RpcHandler,
  type RpcReply,
  type RpcResponder,
  type RpcSender,
} from '../rpc/index.ts';
import type { ConsensusFactory, Executor, ExecutorEvent, SwarmTransport } from '../seams.ts';
import {
  newId,
  rpcText,
  type StoredCluster,
  type StoredNetwork,
  type StoredNode,
  type SwarmClock,
} from '../store/index.ts';
import type { AgentWire } from './agent-routes.ts';
import { checkListening } from './addresses.ts';
import type { NewClusterSettings } from './become-leader.ts';
import type { NodeIdentity, OwnAddresses, SwarmDisk } from './identity.ts';
import { JoinAttempt, type JoinOwner } from './join-attempt.ts';
import { REQUEST_TIMEOUT_US } from './leader-calls.ts';
import { CertificateRenewer, type RenewerOwner } from './certificate-renewer.ts';
import type { ClusterEvent } from './cluster-events.ts';
import { Manager, hostOf, type JoinedRaft, type ManagerHost } from './manager.ts';
import { RoleChanges, type RoleOwner } from './role-changes.ts';
import type { SwarmHost } from './swarm-host.ts';
import { ERR_JOIN_TIMEOUT, ERR_LOCKED } from './texts.ts';
import type { Handshake } from './validity.ts';

/** How long to wait for the node to become ready (moby `swarmConnectTimeout`). */
const READY_TIMEOUT_US = 20_000_000;

export interface LifeParts {
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  /** The node's LAN address. */
  readonly address: string;
  readonly disk: SwarmDisk;
  readonly transport: SwarmTransport;
  readonly consensus: ConsensusFactory;
  readonly executor: Executor;
  readonly host: SwarmHost;
}

/** A listener that is notified once, when the node has started or has failed to start. */
export interface ReadyWaiter {
  ready(): void;
  failed(error: Failure): void;
}

export interface JoinSettings {
  readonly remotes: readonly string[];
  readonly token: string;
  readonly own: OwnAddresses;
  readonly availability: NodeAvailability;
}

export type LifeStatus = 'pending' | 'active' | 'locked' | 'error';

export class NodeLife
  implements
    ManagerHost,
    RpcHandler,
    RpcSender,
    AgentContext,
    AgentOwner,
    RoleOwner,
    JoinOwner,
    RenewerOwner,
    Wakeable
{
  private readonly parts: LifeParts;
  status: LifeStatus = 'pending';
  error = '';
  manager: Manager | undefined;
  readonly hub: RpcHub;
  private held: NodeIdentity | undefined;
  private agent: NodeAgent | undefined;
  private agentReady = false;
  private attempt: JoinAttempt | undefined;
  private joining: JoinSettings | undefined;
  private readonly roles: RoleChanges;
  private readonly keeper: CertificateRenewer;
  private waiter: ReadyWaiter | undefined;
  private waiterTimer: TimerHandle | undefined;
  private stopped = false;
  newCluster: NewClusterSettings = {
    defaultAddrPool: ['10.0.0.0/8'],
    subnetSize: 24,
    dataPathPort: 4789,
  };

  constructor(parts: LifeParts) {
    this.parts = parts;
    const { runtime, address } = parts;
    this.hub = new RpcHub(runtime, this, this, address);
    this.roles = new RoleChanges(this);
    this.keeper = new CertificateRenewer(this);
  }

  // --- startup: init, resume and unlock

  /** Starts the node as the first manager of a new cluster. */
  initialise(identity: NodeIdentity, settings: NewClusterSettings): void {
    this.newCluster = settings;
    this.hold(identity);
    const { nodeId, advertiseAddress: address } = identity;
    this.startManager(new Manager(this, { kind: 'bootstrap', nodeId, address }));
  }

  join(settings: JoinSettings): void {
    this.joining = settings;
    const { remotes, token, availability } = settings;
    const { runtime } = this.parts;
    const key = this.keeper.request();
    this.attempt = new JoinAttempt(runtime, this.hub, this, remotes, token, availability, key);
    this.attempt.begin();
  }

  /** Resumes from disk after the daemon starts. The node is locked if its keys are encrypted. */
  resume(identity: NodeIdentity, forceNewCluster: boolean): void {
    this.held = identity;
    const error = forceNewCluster ? undefined : this.keeper.loadError();
    if (error !== undefined) return this.cannotStart(error);
    this.keeper.watch();
    if (identity.role === 'manager' && identity.unlockKey !== '' && !forceNewCluster) {
      this.status = 'locked';
      return;
    }
    this.proceed(forceNewCluster);
  }

  /** The node stays in the error state until the daemon restarts. */
  cannotStart(error: string): void {
    this.joinFailed({ status: 500, message: error });
    this.runtime.log('error', 'swarm component could not be started', { error });
  }

  /** Starts the node again: after the correct unlock key was given, or after it exited with an error. */
  restart(): void {
    this.status = 'pending';
    this.proceed(false);
  }

  private proceed(forceNewCluster: boolean): void {
    const { consensus } = this.parts;
    if (this.identity.role === 'manager') {
      if (consensus.hasState()) {
        const kind = forceNewCluster ? 'force-new-cluster' : 'restart';
        this.startManager(new Manager(this, { kind }));
      } else if (this.otherManager() !== undefined) this.roles.joinRaft();
      else {
        // With no log and no manager to ask, the node starts an empty swarm, but keeps its certificates.
        this.identity.isStranger = true;
        return this.initialise(this.identity, this.newCluster);
      }
    }
    this.startAgent();
  }

  private hold(identity: NodeIdentity): void {
    this.held = identity;
    this.parts.disk.identity = identity;
  }

  // --- joining

  joinSucceeded(issued: IssuedCertificate, root: NodeIdentity['root'], address: string): void {
    const settings = this.joining!;
    this.attempt = undefined;
    const unbound =
      issued.role === 'manager' && checkListening(settings.own.listenAddress, this.parts.host);
    if (unbound) return this.joinFailed(unbound);
    this.hold({
      nodeId: issued.nodeId,
      role: issued.role,
      ...settings.own,
      availability: settings.availability,
      // The node learns the managers' advertised addresses only from its first session.
      remotes: [{ nodeId: '', address }],
      root,
      unlockKey: '',
    });
    this.certificateIssued(issued);
    if (issued.role === 'manager') this.roles.joinRaft();
    this.startAgent();
  }

  joinFailed(error: Failure): void {
    this.attempt = undefined;
    this.status = 'error';
    this.error = 'code' in error ? rpcText(error) : error.message;
    this.runtime.log('error', `cluster exited with error: ${this.error}`);
    const { waiter } = this;
    this.dropWaiter();
    waiter?.failed(error);
  }

  joinedRaft(joined: JoinedRaft): void {
    if (this.stopped || this.manager) return;
    this.startManager(new Manager(this, { kind: 'join', ...joined }));
  }

  /** The whole swarm component exits with its manager. Unless `swarm join` is waiting, it restarts. */
  raftJoinFailed(error: Failure): void {
    this.agent?.stop();
    this.agent = undefined;
    this.agentReady = false;
    this.joinFailed(error);
  }

  private startManager(manager: Manager): void {
    this.manager = manager;
    this.parts.host.managerListens(true);
    this.parts.host.keepFiles();
    manager.start();
  }

  // --- readiness

  waitReady(waiter: ReadyWaiter): void {
    this.waiter = waiter;
    this.waiterTimer = this.runtime.setTimer(READY_TIMEOUT_US, this, 'ready');
    this.checkReady();
  }

  private dropWaiter(): void {
    this.runtime.cancelTimer(this.waiterTimer);
    this.waiter = undefined;
  }

  private checkReady(): void {
    if (!this.held || !this.agentReady) return;
    if (this.held.role === 'manager' && !this.manager?.isReady) return;
    if (this.status !== 'active') this.status = 'active';
    const { waiter } = this;
    this.dropWaiter();
    waiter?.ready();
  }

  wake(tag: string, data: unknown): void {
    if (this.stopped) return;
    if (tag === 'wire') return this.receiveWire(this.address, data as AgentWire);
    const { waiter } = this;
    this.dropWaiter();
    waiter?.failed(ERR_JOIN_TIMEOUT);
  }

  managerReady(): void {
    // A new cluster's agent starts once there is a manager to register with.
    this.startAgent();
    this.checkReady();
  }

  // --- agent

  private startAgent(): void {
    if (this.agent || this.stopped) return;
    this.parts.host.swarmStarted(this.identity.nodeId);
    this.parts.host.keepFiles();
    if (!NODE_AGENT) {
      this.agentReady = true;
      this.checkReady();
      return;
    }
    this.agent = new NODE_AGENT(this);
    this.agent.start();
  }

  get runtime(): Runtime {
    return this.parts.runtime;
  }
  get clock(): SwarmClock {
    return this.parts.clock;
  }
  get address(): string {
    return this.parts.address;
  }
  get executor(): Executor {
    return this.parts.executor;
  }
  get storage(): TaskStorage {
    return this.parts.disk;
  }
  get consensusFactory(): ConsensusFactory {
    return this.parts.consensus;
  }
  get identity(): NodeIdentity {
    return this.held!;
  }
  get nodeId(): string {
    return this.held?.nodeId ?? '';
  }
  get advertiseAddress(): string {
    return this.identity.advertiseAddress;
  }
  get owner(): AgentOwner {
    return this;
  }
  get isManager(): boolean {
    return this.manager !== undefined && this.manager.isReady;
  }

  get isExpired(): boolean {
    return this.keeper.isExpired;
  }

  /** True if the node has the manager role but isn't a member of the Raft cluster yet. */
  get isJoiningRaft(): boolean {
    return this.roles.isJoining;
  }

  newId(): string {
    return newId(this.runtime.random('ids'));
  }

  describe(): NodeDescription {
    const { root, certificate } = this.identity;
    return {
      ...this.parts.host.describe(),
      TLSInfo: {
        TrustRoot: root.CACert,
        CertIssuerSubject: certificate?.issuerSubject ?? root.IssuerSubject,
        CertIssuerPublicKey: certificate?.issuerPublicKey ?? root.IssuerPublicKey,
      },
    };
  }

  /** Sends a call from this node's agent to the leader, through some manager. */
  callManager(request: unknown, reply: RpcReply): void {
    const [remote] = this.remotes();
    if (!remote) return reply.failed(ERR_DEADLINE, 'timeout');
    this.hub.call(remote.address, 'control', request, REQUEST_TIMEOUT_US, reply);
  }

  remotes(): readonly Remote[] {
    const { nodeId, advertiseAddress, remotes } = this.identity;
    if (this.isManager) return [{ nodeId, address: advertiseAddress }];
    const others = remotes.filter((remote) => remote.nodeId !== nodeId);
    return others.length > 0 ? others : remotes;
  }

  sendToManager(remote: Remote, label: string, message: unknown): void {
    const { nodeId } = this.identity;
    const to = remote.nodeId === nodeId ? this.address : hostOf(remote.address);
    const wire = {
      way: 'up',
      origin: this.address,
      nodeId,
      via: '',
      label,
      body: message,
    } as const;
    // An agent reaches its own node's manager through a Unix socket, without TLS.
    const isDialing = label === 'session' && to !== this.address;
    this.sendAgentWire(to, label, isDialing ? { ...wire, tls: this.keeper.handshake() } : wire);
  }

  onNodeUpdate(node: StoredNode, networks: readonly StoredNetwork[], dataPathPort?: number): void {
    this.parts.host.nodeUpdated(node, networks, dataPathPort);
    const isOutdated = node.Certificate.Status === 'rotate';
    if (this.held && (node.Role !== this.held.role || isOutdated)) this.roles.renew();
  }
  onRoot(root: PublicRoot): void {
    if (!this.held || this.held.isStranger || this.held.root.CACert === root.CACert) return;
    this.held.root = root;
    this.certificateChanged();
  }
  onManagers(remotes: readonly Remote[]): void {
    this.managersChanged(remotes);
  }
  onSessionEnd(_remote: Remote, error: string): void {
    this.error = error;
  }
  onSessionBegin(_remote: Remote): void {
    this.error = '';
    this.agentReady = true;
    this.checkReady();
  }
  onNodeRemoved(): void {
    // Do nothing. As in real Docker, a removed node still believes that it belongs to the swarm.
  }
  onExecutor(event: ExecutorEvent): void {
    this.agent?.onExecutor(event);
  }

  // --- roles

  otherManager(): string | undefined {
    const { nodeId, remotes } = this.identity;
    const others = remotes.filter((remote) => remote.nodeId !== nodeId);
    if (others.length === 0) return this.joining?.remotes[0];
    return this.runtime.random('remotes').pick(others).address;
  }

  roleRenewed(role: NodeRole): void {
    if (this.stopped) return;
    this.identity.role = role;
    this.parts.host.keepFiles();
    if (role === 'manager') {
      if (!this.manager) this.roles.joinRaft();
      return;
    }
    this.roles.stopJoining();
    this.dropManager();
    this.checkReady();
  }

  managerRemoved(): void {
    this.dropManager();
    if (this.identity.role === 'manager') this.roles.waitForRole();
  }

  private dropManager(): void {
    if (!this.manager) return;
    this.manager.stop();
    this.manager = undefined;
    this.parts.host.managerListens(false);
    this.parts.consensus.erase();
    this.parts.host.keepFiles();
    this.agent?.connectionLost(this.address, 'manager stopped');
  }

  clusterEvent(event: ClusterEvent): void {
    this.parts.host.clusterEvent(event);
  }

  clusterChanged(cluster: StoredCluster): void {
    const { identity } = this;
    identity.unlockKey = cluster.UnlockKey;
    const first = identity.certificate === undefined && identity.root.CACert === '';
    if (!identity.isStranger) identity.root = publicRoot(cluster);
    // The first manager signs its own certificate.
    if (first && this.manager) {
      const key = this.keeper.request();
      this.certificateIssued(issueFor(this.manager, identity.nodeId, 'manager', key));
    }
    this.certificateChanged();
  }

  // --- certificate

  certificateRequest(): string {
    return this.keeper.request();
  }
  certificateIssued({ certificate, issuer }: IssuedCertificate): void {
    this.keeper.take(certificate, issuer);
  }
  renewCertificate(): void {
    this.roles.renew();
  }
  certificateChanged(): void {
    this.parts.host.keepFiles();
    this.agent?.descriptionChanged();
  }
  /** Called when the node's certificate expires. Every manager rejects the node from now on. */
  certificateExpired(): void {
    for (const { address } of this.remotes())
      this.agent?.connectionLost(hostOf(address), 'transport is closing');
  }

  managersChanged(remotes: readonly Remote[]): void {
    if (remotes.length === 0 || !this.held) return;
    this.held.remotes = remotes;
    this.parts.host.keepFiles();
  }

  // --- networking

  sendRpc(address: string, label: string, message: unknown): void {
    this.parts.transport.send(address, 'control', label, message);
  }

  sendAgentWire(address: string, label: string, wire: AgentWire): void {
    if (address === this.address) this.runtime.setTimer(0, this, 'wire', wire);
    else this.parts.transport.send(address, 'dispatcher', label, wire);
  }

  receive(from: string, channel: 'raft' | 'dispatcher' | 'control', message: unknown): void {
    if (channel === 'control') {
      if (isPortClosed(message)) this.reset(from);
      else this.hub.receive(from, message);
    } else if (channel === 'dispatcher') this.receiveWire(from, message as AgentWire);
    else if (this.held?.isStranger) this.sendRpc(from, 'refused', PORT_CLOSED);
    else if (this.manager) this.manager.consensus.receive(from, message);
    else if (this.held?.role === 'manager') this.parts.consensus.receiveEarly(from, message);
    else this.sendRpc(from, 'refused', PORT_CLOSED);
  }

  private receiveWire(from: string, wire: AgentWire): void {
    if (wire.way === 'up') {
      const refusal = this.manager && wire.via === '' && this.keeper.refusal(wire.tls);
      if (refusal) this.manager?.routes.refuse(from, rpcText(refusal));
      else if (this.manager) this.manager.receiveFromAgent(wire);
      else if (from === this.address) this.agent?.connectionLost(from, 'no manager here');
      else this.sendRpc(from, 'refused', PORT_CLOSED);
      return;
    }
    if (wire.origin !== this.address) {
      this.manager?.routes.passDown(wire);
      return;
    }
    if (wire.way === 'down') this.agent?.receive(from, wire.body);
    else this.agent?.connectionLost(from, wire.reason);
  }

  get port(): string {
    return splitHostPort(this.identity.listenAddress)[1];
  }

  get listening(): boolean {
    return this.manager !== undefined;
  }

  serve(service: string, from: string, body: unknown, responder: RpcResponder): void {
    const refusal =
      service === 'ca.issue' && this.keeper.refusal((body as { tls?: Handshake }).tls);
    if (refusal) return responder.fail(refusal);
    this.manager?.serve(service, from, body, responder);
  }

  reset(from: string): void {
    this.hub.reset(from);
    this.manager?.reset(from);
    this.agent?.connectionLost(from, rpcText(refusedConnection(`${from}:2377`)));
  }

  persisted(token: number): void {
    this.manager?.consensus.persisted(token);
  }

  // --- shutdown

  stop(): void {
    this.stopped = true;
    this.dropWaiter();
    this.keeper.stop();
    this.attempt?.cancel();
    this.roles.stop();
    this.agent?.stop();
    this.agent = undefined;
    this.manager?.stop();
    this.parts.host.managerListens(false);
    this.manager = undefined;
  }

  /** The part of `docker info` that doesn't need a leader. */
  localStatus(): SwarmStatus {
    const remotes = this.held?.remotes ?? [];
    const isActive = this.status === 'active' || this.status === 'pending';
    const failure = this.status === 'error' ? this.error : '';
    return {
      NodeID: isActive ? this.nodeId : '',
      NodeAddr: this.held ? hostOf(this.held.advertiseAddress) : '',
      LocalNodeState: this.status,
      ControlAvailable: this.isManager,
      Error: this.status === 'locked' ? ERR_LOCKED.message : failure,
      RemoteManagers: isActive
        ? remotes.map((remote) => ({ NodeID: remote.nodeId, Addr: remote.address }))
        : null,
    };
  }
}
