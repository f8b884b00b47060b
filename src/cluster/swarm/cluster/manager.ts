/**
 * A manager: its store, its Raft log and, while it is the leader, the leader's components. Models swarmkit
 * `manager/manager.go`. A follower answers nothing from its own store; leader-only calls go through
 * `LeaderCalls`.
 */
import type { RaftScreen } from '../../../api/index.ts';
import {
  issueCertificate,
  renewCertificate,
  publicRoot,
  type IssueRequest,
  type RenewRequest,
} from '../ca/index.ts';
import { ControlServer, type ControlRequest } from '../control/index.ts';
import type { AgentRoute, LeaderComponent, ManagerContext, Remote } from '../leader.ts';
import { LEADER_COMPONENTS } from '../leader-parts.ts';
import {
  RelayReply,
  type Failure,
  type RpcHub,
  type RpcReply,
  type RpcResponder,
} from '../rpc/index.ts';
import type {
  Consensus,
  ConsensusFactory,
  ConsensusMember,
  ConsensusOwner,
  ConsensusReply,
  ConsensusStart,
  StoreChange,
  SnapshotSettings,
} from '../seams.ts';
import {
  ERR_LOST_LEADERSHIP,
  ERR_STOPPED,
  Store,
  newId,
  rpcError,
  type RpcCode,
  type RpcError,
  type StoreEvent,
  type StoreListener,
  type StoreSnapshot,
  type StoredCluster,
  type SwarmClock,
} from '../store/index.ts';
import { MILLISECOND_US, type Runtime, type Wakeable } from '../../../lib/base/index.ts';
import { AgentRoutes, type AgentWire, type AgentWireSender } from './agent-routes.ts';
import { BecomeLeader, type NewClusterSettings } from './become-leader.ts';
import { clusterEventOf, type ClusterEvent } from './cluster-events.ts';
import type { NodeIdentity } from './identity.ts';
import { LeaderCalls, type LeaderRoute } from './leader-calls.ts';
import { RoleManager } from './role-manager.ts';
import { ERR_NOT_LEADER } from './texts.ts';

/**
 * Startup delays of a new manager. `WATCH_US` is the time from the manager being ready until the daemon watches
 * the store for `docker events`. `START_US` is the time from a joining manager's first contact with the Raft
 * cluster until it is ready, as measured on real Docker.
 */
const WATCH_US = 50 * MILLISECOND_US;
const START_US = 350_000;
const LEADER_GONE = 'rpc error: code = Unavailable desc = transport is closing';

/** The interface that a manager uses to access the node that it runs on. */
export interface ManagerHost extends AgentWireSender {
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  readonly identity: NodeIdentity;
  readonly hub: RpcHub;
  readonly consensusFactory: ConsensusFactory;
  /** Our LAN address. */
  readonly address: string;
  readonly newCluster: NewClusterSettings;
  managerReady(): void;
  /** Called when the cluster has removed us from Raft. */
  managerRemoved(): void;
  clusterChanged(cluster: StoredCluster): void;
  /** Reports that a swarm object was created, updated or removed, for `docker events`. */
  clusterEvent(event: ClusterEvent): void;
  managersChanged(remotes: readonly Remote[]): void;
}

export class Manager
  implements ConsensusOwner, LeaderRoute, StoreListener, ManagerContext, AgentWireSender, Wakeable
{
  private readonly host: ManagerHost;
  readonly runtime: Runtime;
  readonly clock: SwarmClock;
  readonly store: Store;
  readonly nodeId: string;
  readonly consensus: Consensus;
  readonly routes: AgentRoutes;
  private readonly calls: LeaderCalls;
  private readonly control: ControlServer;
  private parts: LeaderComponent[] = [];
  /** True once we are the leader, the cluster object exists and the components are running. */
  private leading = false;
  private stopped = false;
  private readonly startKind: ConsensusStart['kind'];
  isReady = false;
  private readyAt = 0;

  constructor(host: ManagerHost, start: ConsensusStart) {
    this.host = host;
    this.startKind = start.kind;
    this.runtime = host.runtime;
    this.clock = host.clock;
    this.nodeId = host.identity.nodeId;
    this.store = new Store(host.runtime, host.clock, undefined);
    this.consensus = host.consensusFactory.create(this, start);
    this.store.setProposer(this.consensus);
    this.store.listen(this);
    this.routes = new AgentRoutes(host.address, this);
    this.calls = new LeaderCalls(host.runtime, this);
    this.control = new ControlServer(this, this.consensus);
    if (start.kind === 'restart' || start.kind === 'force-new-cluster') this.isReady = true;
  }

  start(): void {
    this.consensus.start();
  }

  stop(): void {
    if (this.stopped) return;
    this.stopped = true;
    this.stopLeading();
    this.consensus.stop();
    this.calls.failAll(ERR_STOPPED);
    this.routes.leaderLost(undefined, LEADER_GONE);
  }

  // --- callbacks from the Raft log

  applyEntry(changes: readonly StoreChange[]): void {
    this.store.applyEntry(changes);
  }
  committed(token: number): void {
    this.store.committed(token);
  }
  refused(token: number, reason: 'lost-leadership' | 'stopped'): void {
    this.store.refused(token, reason === 'stopped' ? ERR_STOPPED : ERR_LOST_LEADERSHIP);
  }
  snapshot(): unknown {
    return this.store.snapshot();
  }
  snapshotSettings(): SnapshotSettings | undefined {
    const raft = this.store.all('cluster')[0]?.Spec.Raft;
    if (!raft) return undefined;
    const { SnapshotInterval: interval = 0, LogEntriesForSlowFollowers: entriesKept = 0 } = raft;
    return { interval, entriesKept };
  }
  restore(data: unknown): void {
    this.store.restore(data as StoreSnapshot);
  }
  removed(): void {
    this.host.managerRemoved();
  }

  ready(): void {
    // A joining manager becomes ready after a delay that models starting its listeners. A manager that creates a
    // cluster instead becomes ready in `leaderReady`, once it has taken over as leader.
    if (this.startKind === 'join') this.runtime.setTimer(START_US, this, 'ready');
  }
  wake(): void {
    this.becomeReady();
  }

  private becomeReady(): void {
    if (this.isReady || this.stopped) return;
    this.isReady = true;
    this.readyAt = this.runtime.now;
    this.host.managerReady();
  }

  /**
   * Whether the daemon is watching the store for `docker events`. It starts shortly after the manager is
   * ready.
   */
  private get isWatched(): boolean {
    return this.isReady && this.runtime.now >= this.readyAt + WATCH_US;
  }

  leadershipChanged(isLeader: boolean): void {
    if (!isLeader) {
      this.stopLeading();
      this.calls.leaderChanged();
      return;
    }
    const random = this.runtime.random('cluster');
    const { availability } = this.host.identity;
    this.store.update(
      new BecomeLeader(this, random, this.clock, this.nodeId, availability, this.host.newCluster),
    );
  }

  leaderChanged(): void {
    const leader = this.consensus.leader();
    this.routes.leaderLost(leader && hostOf(leader.address), LEADER_GONE);
    this.calls.leaderChanged();
  }

  membersChanged(): void {
    if (this.stopped) return;
    this.host.managersChanged(this.managers());
    for (const part of this.parts) part.managersChanged?.();
    this.calls.leaderChanged();
  }

  onStoreEvents(events: readonly StoreEvent[]): void {
    for (const event of events) {
      if (event.table === 'cluster' && event.op !== 'remove')
        this.host.clusterChanged(event.object);
      const told = this.isWatched ? clusterEventOf(event) : undefined;
      if (told) this.host.clusterEvent(told);
    }
  }

  // --- becoming the leader

  leaderReady(): void {
    if (this.stopped || !this.consensus.isLeader || this.leading) return;
    this.leading = true;
    this.parts = LEADER_COMPONENTS.map((Part) => new Part(this));
    this.parts.push(new RoleManager(this, this.consensus));
    for (const part of this.parts) part.start();
    this.becomeReady();
    this.calls.leaderChanged();
  }

  leaderFailed(_error: RpcError): void {
    // Leadership was lost before the leader's components started, so there is nothing to undo.
  }

  private stopLeading(): void {
    if (!this.leading) return;
    this.leading = false;
    const { parts } = this;
    this.parts = [];
    for (const part of [...parts].reverse()) part.stop();
    this.routes.stopServing('dispatcher is stopped');
  }

  // --- context for the leader's components

  newId(): string {
    return newId(this.runtime.random('ids'));
  }
  managers(): readonly Remote[] {
    return this.consensus
      .members()
      .map((member) => ({ nodeId: member.nodeId, address: member.address }));
  }
  sendToAgent(route: AgentRoute, label: string, message: unknown): void {
    this.routes.sendDown(route, label, message);
  }
  part(name: string): LeaderComponent | undefined {
    return this.parts.find((part) => part.name === name);
  }
  sendAgentWire(address: string, label: string, wire: AgentWire): void {
    this.host.sendAgentWire(address, label, wire);
  }

  // --- messages from agents

  receiveFromAgent(wire: AgentWire & { way: 'up' }): void {
    if (this.leading) {
      const route = this.routes.serve(wire);
      for (const part of this.parts) if (part.receiveFromAgent?.(route, wire.body)) return;
      return;
    }
    const leader = this.consensus.leader();
    // Forward only one hop: two managers that each think the other is the leader must not bounce messages
    // back and forth.
    if (!leader || wire.via !== '' || leader.nodeId === this.nodeId)
      return this.refuseAgent(wire, 'rpc error: code = Unavailable desc = raft: no leader');
    this.routes.passOn(wire, hostOf(leader.address));
  }

  private refuseAgent(wire: AgentWire & { way: 'up' }, reason: string): void {
    const to = wire.via === '' ? wire.origin : wire.via;
    this.sendAgentWire(to, 'lost', { way: 'lost', origin: wire.origin, reason });
  }

  /** Handles a connection reset from `fromAddress`, where the Docker daemon is no longer running. */
  reset(fromAddress: string): void {
    this.consensus.reset(fromAddress);
    const leader = this.consensus.leader();
    if (leader && hostOf(leader.address) === fromAddress)
      this.routes.leaderLost(undefined, LEADER_GONE);
  }

  // --- requests

  /** Serves a request from another daemon or from this one. */
  serve(service: string, fromAddress: string, body: unknown, responder: RpcResponder): void {
    if (service === 'ca.root') {
      const [cluster] = this.store.all('cluster');
      if (!cluster) return responder.fail(rpcError('Unavailable', 'raft: no leader'));
      return responder.answer({ root: publicRoot(cluster) });
    }
    if (service === 'leader') {
      const inner = body as { service: string; body: unknown; from: string };
      if (!this.leading) return responder.fail(ERR_NOT_LEADER);
      return this.serveAsLeader(inner.service, inner.body, new RelayReply(responder), inner.from);
    }
    this.callLeader(service, body, new RelayReply(responder), fromAddress);
  }

  callLeader(service: string, body: unknown, reply: RpcReply, from: string): void {
    this.calls.call(service, body, reply, from);
  }

  get quorumIsLost(): boolean {
    return this.consensus.quorumIsLost;
  }

  leaderPlace(): string | undefined {
    if (this.leading) return 'self';
    if (this.consensus.isLeader) return undefined;
    const leader = this.consensus.leader();
    if (!leader || leader.nodeId === this.nodeId) return undefined;
    const state = this.consensus.members().find((each) => each.raftId === leader.raftId);
    // If the connection to the leader was reset, report no leader until that leader is reachable again or a new
    // one is elected.
    return state?.reachable === false ? undefined : leader.address;
  }

  serveAsLeader(service: string, body: unknown, reply: RpcReply, _from: string): void {
    const responder = new ReplyResponder(reply);
    switch (service) {
      case 'ca.issue':
        return issueCertificate(this, body as IssueRequest, responder);
      case 'ca.renew':
        return renewCertificate(this, body as RenewRequest, responder);
      case 'raft.join': {
        const { nodeId, address } = body as { nodeId: string; address: string };
        if (!this.store.get('node', nodeId))
          return responder.fail(rpcError('NotFound', `node ${nodeId} not found`));
        return this.consensus.addMember(nodeId, address, new JoinReply(responder));
      }
      case 'control':
        return this.control.serve(body as ControlRequest, responder);
      default:
        responder.fail(rpcError('Unimplemented', `unknown service ${service}`));
    }
  }

  callRemote(
    address: string,
    service: string,
    body: unknown,
    timeoutUs: number,
    reply: RpcReply,
  ): number {
    const from = this.host.address;
    return this.host.hub.call(address, 'leader', { service, body, from }, timeoutUs, reply);
  }
  cancelRemote(id: number): void {
    this.host.hub.cancel(id);
  }

  // --- state shown on the page

  raftScreen(): RaftScreen {
    return this.consensus.screen((nodeId) => this.nameOf(nodeId));
  }
  private nameOf(nodeId: string): string {
    return this.store.get('node', nodeId)?.Description.Hostname || nodeId.slice(0, 12);
  }
}

export function hostOf(address: string): string {
  const mark = address.lastIndexOf(':');
  return mark < 0 ? address : address.slice(0, mark);
}

class ReplyResponder implements RpcResponder {
  private readonly reply: RpcReply;

  constructor(reply: RpcReply) {
    this.reply = reply;
  }
  answer(value: unknown): void {
    this.reply.answered(value);
  }
  fail(error: Failure): void {
    this.reply.failed(error, 'answer');
  }
}

/** The response to a joining manager. */
export interface JoinedRaft {
  readonly self: ConsensusMember;
  readonly members: readonly ConsensusMember[];
}

class JoinReply implements ConsensusReply {
  private readonly responder: RpcResponder;

  constructor(responder: RpcResponder) {
    this.responder = responder;
  }
  done(self: ConsensusMember, members: readonly ConsensusMember[]): void {
    const joined: JoinedRaft = { self, members };
    this.responder.answer(joined);
  }
  failed(error: { readonly code: string; readonly desc: string }): void {
    this.responder.fail(Object.freeze({ ...error, code: error.code as RpcCode }));
  }
}
