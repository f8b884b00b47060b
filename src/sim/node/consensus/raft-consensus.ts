/**
 * Swarm's integration of Raft. Models swarmkit `manager/state/raft/raft.go`: it ticks the Raft state machine
 * once a second, persists its state, transports its messages, applies its log to the store, changes the
 * membership, and reports when this manager is the leader. The state machine itself is in raft/.
 *
 * Each round of processing follows swarmkit's order: save to disk, send messages, apply entries. While a save
 * is in progress the state machine accepts messages, but the next round waits.
 */
import type { RaftScreen } from '../../../api/index.ts';
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import {
  RaftNode,
  type ConfChange,
  type Entry,
  type RaftMessage,
  type Ready,
  type Snapshot,
} from '../../../cluster/raft/index.ts';
import type {
  Consensus,
  ConsensusMember,
  ConsensusMemberState,
  ConsensusOwner,
  ConsensusReply,
  Proposal,
  StoreChange,
} from '../../../cluster/swarm/index.ts';
import { snapshotBytes, writeBytes, type RaftDisk } from './disk.ts';
import {
  commandOf,
  type CommandData,
  type MembershipContext,
  type SnapshotData,
} from './entries.ts';
import { HealthChecks } from './health.ts';
import { messageBytes, messageLabel } from './labels.ts';
import { lostEntriesPanic, rejectsAcknowledged } from './lost-entries.ts';
import { Peers, lanAddressOf } from './peers.ts';
import type { ConsensusPorts, HealthPurpose, RaftWire } from './ports.ts';
import { newRaftId } from './raft-id.ts';
import { recordStep, recordVote, recordWrites } from './raft-steps.ts';
import { electionTimer, raftScreen } from './screen.ts';
import { Strangers } from './strangers.ts';
import { ElectionLog } from './election-log.ts';
import { proposedChange } from './about-changes.ts';
import { LOST_QUORUM_TICKS, SNAPSHOTS, TICK_US, raftConfig } from './raft-settings.ts';

interface Saving {
  readonly token: number;
  readonly ready: Ready;
}

export class RaftConsensus implements Consensus, Wakeable {
  private readonly runtime: Runtime;
  private readonly ports: ConsensusPorts;
  private readonly disk: RaftDisk;
  private readonly owner: ConsensusOwner;
  readonly raftId: string;
  private readonly node: RaftNode;
  private readonly peers = new Peers();
  private readonly removedIds = new Set<string>();
  private readonly health: HealthChecks;
  private readonly strangers: Strangers;
  /**
   * Local proposals whose entries are not applied yet; maps each entry's `origin` to the store's token for
   * the proposal.
   */
  private readonly proposals = new Map<string, number>();
  private readonly changes = new Map<string, ConsensusReply>();
  private readonly life: string;
  private nextOrigin = 1;
  private nextToken: number;
  private saving: Saving | undefined;
  private pumping = false;
  private stopped = false;
  private signalled = false;
  private wasReady = false;
  private readonly elections = new ElectionLog();
  private knownLeader = '';
  private leaderSince = 0;
  private leaderlessTicks = 0;
  private selfRemoved = false;
  private lastSnapshotIndex: number;
  private timer: TimerHandle | undefined;
  /** ID of the input that caused this member to start; the first election is attributed to that input. */
  private startCause = 0;

  constructor(
    runtime: Runtime,
    ports: ConsensusPorts,
    disk: RaftDisk,
    owner: ConsensusOwner,
    members: readonly ConsensusMember[],
  ) {
    this.runtime = runtime;
    this.ports = ports;
    this.disk = disk;
    this.owner = owner;
    const stored = disk.stored!;
    this.raftId = stored.raftId;
    this.life = `${stored.raftId}-${runtime.random('consensus').uint32()}`;
    // Start write tokens at a random number, so that a late disk acknowledgment meant for a previous Raft log
    // on this node isn't mistaken for one of ours.
    this.nextToken = runtime.random('consensus').below(0x40000000);
    this.health = new HealthChecks(runtime, ports, this);
    this.strangers = new Strangers(ports, this.peers, stored.raftId);
    for (const member of members) this.peers.put(member);
    const { hardState, snapshot, entries } = stored;
    this.lastSnapshotIndex = snapshot.index;
    this.node = new RaftNode(raftConfig(this.raftId, runtime), {
      hardState,
      snapshot,
      entries: [...entries],
    });
  }

  /** Applies the state from disk and starts ticking. A lone member starts an election immediately. */
  start(): void {
    const { snapshot } = this.disk.stored!;
    this.startCause = this.runtime.cause;
    if (snapshot.index > 0) this.loadSnapshot(snapshot);
    // Offset each node's first Raft tick, because real daemons that boot at the same instant don't tick in
    // lockstep.
    const phaseUs = this.runtime.random('ticks').below(TICK_US);
    this.timer = this.runtime.setTimer(TICK_US + phaseUs, this, 'tick');
    this.pump();
    const { voters } = this.node.core;
    if (voters.size === 1 && voters.has(this.raftId)) {
      this.node.campaign();
      this.pump();
    }
  }

  stop(): void {
    this.stopped = true;
    this.runtime.cancelTimer(this.timer);
    this.health.stop();
    this.signalled = false;
    this.refuseAll('stopped');
  }

  // --- proposals from the swarm store (the Proposer interface)

  get commitIndex(): number {
    return this.node.core.log.committed;
  }
  get isLeader(): boolean {
    return this.signalled;
  }

  propose(changes: readonly StoreChange[], token: number, proposal: Proposal): void {
    const origin = this.newOrigin();
    const data: CommandData = Object.freeze({
      changes,
      summary: proposal.summary,
      change: proposedChange(changes, proposal),
      origin,
      cause: this.runtime.cause,
    });
    let bytes = 32;
    for (const change of changes) bytes += JSON.stringify(change.object).length;
    this.proposals.set(origin, token);
    const taken = !this.stopped && this.signalled && this.node.propose(data, bytes);
    if (!taken) {
      this.proposals.delete(origin);
      this.owner.refused(token, this.stopped ? 'stopped' : 'lost-leadership');
      return;
    }
    this.pump();
  }

  private newOrigin(): string {
    return `${this.life}-${this.nextOrigin++}`;
  }

  // --- time

  wake(tag: string, data: unknown): void {
    if (this.stopped) return;
    if (tag === 'connect') return this.reconnect(data as string);
    this.timer = this.runtime.setTimer(TICK_US, this, 'tick');
    this.runtime.cause = this.startCause;
    for (const raftId of this.peers.overdue(this.runtime.now)) this.lost(raftId);
    this.node.tick();
    if (this.node.core.leader === '') this.leaderlessTicks++;
    else this.leaderlessTicks = 0;
    this.pump();
  }

  describeTimer(tag: string) {
    return this.stopped || tag !== 'tick' ? undefined : electionTimer(this.node, TICK_US);
  }

  /** Fires a timer early (an injected fault; nothing in swarmkit does this). */
  fire(timer: 'campaign' | 'heartbeat'): void {
    if (this.stopped) return;
    this.node[timer]();
    if (timer === 'heartbeat' && this.node.core.role === 'leader')
      recordStep(this.runtime, { kind: 'heartbeat-fired' });
    this.pump();
  }

  setElectionTicks(ticks: number): void {
    this.node.setElectionTicks(ticks);
  }

  get quorumIsLost(): boolean {
    return this.leaderlessTicks > LOST_QUORUM_TICKS;
  }

  // --- the network

  receive(fromAddress: string, payload: unknown): void {
    if (this.stopped) return;
    const wire = payload as RaftWire;
    switch (wire.kind) {
      case 'health':
        this.ports.send(fromAddress, 'healthy', 16, { kind: 'healthy', id: wire.id });
        return;
      case 'healthy':
        this.health.answered(wire.id);
        return;
      case 'resolve':
        this.strangers.resolve(fromAddress, wire.id);
        return;
      case 'resolved':
        this.strangers.resolved(wire.id, wire.address);
        return;
      case 'removed':
        if (wire.to === this.raftId) this.wasRemoved();
        return;
      case 'raft':
        this.receiveRaft(fromAddress, wire.message);
    }
  }

  private receiveRaft(fromAddress: string, message: RaftMessage): void {
    if (this.removedIds.has(message.from)) {
      const answer: RaftWire = { kind: 'removed', to: message.from };
      this.ports.send(fromAddress, 'removed', 24, answer);
      return;
    }
    if (message.to !== this.raftId) return;
    this.heard(message.from);
    const panic = lostEntriesPanic(this.node.core, message);
    if (panic) return this.ports.panic(panic);
    if (rejectsAcknowledged(this.node.core, message)) return;
    if (message.type === 'vote') {
      // Vote only after a health check shows that we can reach the candidate. This keeps a manager that can send
      // but not receive from disrupting elections.
      const peer = this.peers.get(message.from);
      if (peer && !peer.refused)
        this.health.check(lanAddressOf(peer.member.address), { kind: 'vote', message });
      return;
    }
    this.step(message);
  }

  /** Called when a health check succeeds. */
  healthy(purpose: HealthPurpose): void {
    if (this.stopped) return;
    if (purpose.kind === 'vote') this.step(purpose.message);
    else if (purpose.kind === 'connect') {
      this.peers.connected(purpose.raftId);
      this.owner.membersChanged();
    } else this.proposeMember(purpose.member, purpose.reply);
  }

  private step(message: RaftMessage): void {
    this.node.step(message);
    if (message.type === 'vote') recordVote(this.runtime, this.node.core, message, this.peers);
    this.pump();
  }

  /** Called when the connection to `fromAddress` is reset because no daemon is running there. */
  reset(fromAddress: string): void {
    if (this.stopped) return;
    for (const raftId of this.peers.at(fromAddress)) {
      if (raftId === this.raftId) continue;
      this.lost(raftId);
      const delayUs = this.peers.refuse(raftId);
      if (delayUs !== undefined) this.runtime.setTimer(delayUs, this, 'connect', raftId);
    }
    this.health.reset(fromAddress);
    this.pump();
  }

  /** Retries the connection to a peer that refused it. */
  private reconnect(raftId: string): void {
    const peer = this.peers.get(raftId);
    if (!peer?.refused) return;
    this.runtime.cause = 0;
    this.health.check(lanAddressOf(peer.member.address), { kind: 'connect', raftId });
  }

  /** Called when a reconnection attempt fails. */
  connectFailed(raftId: string): void {
    if (this.stopped || !this.peers.get(raftId)) return;
    this.runtime.setTimer(this.peers.backOff(raftId), this, 'connect', raftId);
  }

  private heard(raftId: string): void {
    if (this.peers.heard(raftId)) this.owner.membersChanged();
  }

  private lost(raftId: string): void {
    if (raftId === this.raftId) return;
    const wasActive = this.peers.get(raftId)?.active;
    this.peers.failed(raftId);
    this.node.reportUnreachable(raftId);
    if (wasActive) this.owner.membersChanged();
  }

  private sendAll(messages: readonly RaftMessage[]): void {
    for (const message of messages) {
      const peer = this.peers.get(message.to);
      if (message.to === this.raftId) continue;
      if (!peer) {
        if (!this.removedIds.has(message.to)) this.strangers.send(message);
        continue;
      }
      if (peer.refused) {
        this.node.reportUnreachable(message.to);
        continue;
      }
      this.peers.sent(message.to, this.runtime.now);
      const payload: RaftWire = { kind: 'raft', message };
      const bytes = message.snapshot ? snapshotBytes(message.snapshot) : messageBytes(message);
      this.ports.send(lanAddressOf(peer.member.address), messageLabel(message), bytes, payload);
      if (message.type === 'snapshot') this.node.reportSnapshot(message.to, true);
    }
  }

  // --- processing Raft's output: save to disk, send messages, apply entries

  persisted(token: number): void {
    const { saving } = this;
    if (this.stopped || !saving || saving.token !== token) return;
    this.saving = undefined;
    this.disk.save(saving.ready);
    this.pumping = true;
    this.finish(saving.ready);
    this.pumping = false;
    this.pump();
  }

  private pump(): void {
    if (this.pumping || this.stopped) return;
    this.pumping = true;
    while (!this.saving && !this.stopped && this.node.hasReady()) {
      const ready = this.node.ready();
      if (this.mustSave(ready)) {
        this.saving = { token: this.nextToken++, ready };
        this.ports.persist(writeBytes(ready), this.saving.token);
      } else this.finish(ready);
    }
    this.pumping = false;
    this.noticeLeader();
  }

  private mustSave(ready: Ready): boolean {
    if (ready.entries.length > 0 || ready.snapshot) return true;
    const { hardState } = ready;
    const stored = this.disk.stored?.hardState;
    return (
      hardState !== undefined &&
      (hardState.term !== stored?.term || hardState.votedFor !== stored.votedFor)
    );
  }

  private finish(ready: Ready): void {
    if (ready.hardState) this.disk.saveHardState(ready.hardState);
    if (ready.snapshot) this.loadSnapshot(ready.snapshot);
    recordWrites(this.runtime, this.node.core, ready);
    this.sendAll(ready.messages);
    // Mark the entries as applied first, so that anything they trigger (a proposal, a campaign) sees them as
    // applied.
    this.node.advance();
    const { cause } = this.runtime;
    for (const entry of ready.committed) this.apply(entry);
    this.runtime.cause = cause;
    if (ready.committed.length > 0 || ready.snapshot) this.becomeReady();
    this.maybeSnapshot();
    if (this.selfRemoved) this.wasRemoved();
  }

  private becomeReady(): void {
    if (this.wasReady) return;
    this.wasReady = true;
    this.owner.ready();
  }

  private apply(entry: Entry): void {
    if (this.stopped) return;
    if (entry.kind === 'membership') return this.applyMembership(entry.data as ConfChange);
    const command = commandOf(entry);
    if (!command) return;
    this.runtime.cause = command.cause;
    const token = this.proposals.get(command.origin);
    if (token === undefined) return this.owner.applyEntry(command.changes);
    this.proposals.delete(command.origin);
    this.owner.committed(token);
  }

  private loadSnapshot(snapshot: Snapshot): void {
    const data = snapshot.data as SnapshotData;
    this.lastSnapshotIndex = snapshot.index;
    for (const member of data.members) this.peers.put(member);
    for (const peer of this.peers.all())
      if (!data.members.some((member) => member.raftId === peer.member.raftId))
        this.peers.remove(peer.member.raftId);
    for (const raftId of data.removed) this.removedIds.add(raftId);
    this.owner.restore(data.store);
    this.owner.membersChanged();
  }

  private maybeSnapshot(): void {
    const { log } = this.node.core;
    const { interval, entriesKept } = this.owner.snapshotSettings() ?? SNAPSHOTS;
    if (interval === 0 || log.applied - this.lastSnapshotIndex < interval) return;
    const data: SnapshotData = Object.freeze({
      members: Object.freeze(this.peers.all().map((peer) => peer.member)),
      removed: Object.freeze([...this.removedIds]),
      store: this.owner.snapshot(),
    });
    const snapshot = this.node.compact(data, entriesKept);
    this.lastSnapshotIndex = snapshot.index;
    this.disk.compact(snapshot);
  }

  // --- leadership

  private noticeLeader(): void {
    const { core } = this.node;
    this.elections.update(this.runtime, this.raftId, core);
    if (core.leader !== this.knownLeader) {
      // The message that brings the news, such as another client's write, didn't cause the election.
      if (this.startCause === 0) this.runtime.cause = 0;
      this.knownLeader = core.leader;
      this.leaderSince = this.runtime.now;
      if (core.leader !== '') this.leaderlessTicks = this.startCause = 0;
      this.owner.leaderChanged();
    }
    const { log } = core;
    if (this.signalled && core.role !== 'leader') {
      this.signalled = false;
      this.refuseAll('lost-leadership');
      this.owner.leadershipChanged(false);
      this.pump();
    } else if (!this.signalled && core.role === 'leader' && log.applied >= log.lastIndex) {
      this.signalled = true;
      this.becomeReady();
      this.owner.leadershipChanged(true);
    }
  }

  /**
   * Fails all pending proposals. Their log entries may still commit later, and are then applied as if another
   * leader had proposed them.
   */
  private refuseAll(reason: 'lost-leadership' | 'stopped'): void {
    const tokens = [...this.proposals.values()];
    const replies = [...this.changes.values()];
    this.proposals.clear();
    this.changes.clear();
    for (const token of tokens) this.owner.refused(token, reason);
    const desc = 'raft: failed to process the request: node lost leader status';
    for (const reply of replies) reply.failed({ code: 'Unknown', desc });
  }

  leader(): ConsensusMember | undefined {
    return this.peers.get(this.node.core.leader)?.member;
  }

  transferLeadership(): void {
    const others = this.peers
      .all()
      .filter((peer) => peer.active && peer.member.raftId !== this.raftId);
    if (others.length === 0) return;
    const { member } = this.runtime.random('consensus').pick(others);
    this.node.transferLeadership(member.raftId);
    this.pump();
  }

  // --- membership

  members(): readonly ConsensusMemberState[] {
    const { leader, voters } = this.node.core;
    return this.peers
      .all()
      .filter(({ member }) => voters.has(member.raftId))
      .map(({ member, active }) => ({
        ...member,
        reachable: active || member.raftId === this.raftId,
        leader: member.raftId === leader,
      }));
  }

  canRemoveMember(raftId: string): boolean {
    const members = this.members();
    const reachable = members.filter((member) => member.raftId !== raftId && member.reachable);
    return reachable.length >= Math.floor((members.length - 1) / 2) + 1;
  }

  addMember(nodeId: string, address: string, reply: ConsensusReply): void {
    if (!this.signalled)
      return reply.failed({ code: 'Unknown', desc: 'raft: no elected cluster leader' });
    const known = this.members().find((member) => member.nodeId === nodeId);
    const raftId = known?.raftId ?? this.freshRaftId();
    const member: ConsensusMember = Object.freeze({ raftId, nodeId, address });
    if (known?.address === address) return reply.done(member, this.memberRecords());
    this.health.check(lanAddressOf(address), { kind: 'join', member, reply });
  }

  private proposeMember(member: ConsensusMember, reply: ConsensusReply): void {
    this.proposeChange(this.peers.get(member.raftId) ? 'update' : 'add', member, reply);
  }

  removeMember(raftId: string, reply: ConsensusReply): void {
    const member = this.peers.get(raftId)?.member;
    if (!this.signalled)
      return reply.failed({ code: 'Unknown', desc: 'raft: no elected cluster leader' });
    if (!member) return reply.failed({ code: 'NotFound', desc: 'raft: member unknown' });
    this.proposeChange('remove', member, reply);
  }

  private proposeChange(
    op: 'add' | 'remove' | 'update',
    member: ConsensusMember,
    reply: ConsensusReply,
  ): void {
    const origin = this.newOrigin();
    const context: MembershipContext = Object.freeze({
      member,
      origin,
      cause: this.runtime.cause,
    });
    this.changes.set(origin, reply);
    const change: ConfChange = Object.freeze({ op, id: member.raftId, context });
    if (!this.signalled || !this.node.proposeConfChange(change)) {
      this.changes.delete(origin);
      return reply.failed({ code: 'Unknown', desc: 'raft: no elected cluster leader' });
    }
    this.pump();
  }

  private applyMembership(change: ConfChange): void {
    const { member, origin, cause } = change.context as MembershipContext;
    this.runtime.cause = cause;
    const wasLeader = this.node.core.leader === change.id;
    if (change.op === 'remove') {
      this.removedIds.add(change.id);
      this.peers.remove(change.id);
      if (change.id === this.raftId) this.selfRemoved = true;
    } else this.peers.put(member);
    const reply = this.changes.get(origin);
    this.changes.delete(origin);
    // Reply to the join request first, so that the new member learns its Raft ID before the first append
    // message reaches it.
    reply?.done(member, this.memberRecords());
    this.node.applyConfChange(change);
    this.owner.membersChanged();
    // A follower that sees its leader removed starts an election immediately (swarmkit `applyRemoveNode`).
    if (change.op === 'remove' && wasLeader && change.id !== this.raftId) this.node.campaign();
  }

  private wasRemoved(): void {
    if (this.stopped) return;
    this.stop();
    this.owner.removed();
  }

  private memberRecords(): readonly ConsensusMember[] {
    return this.peers.all().map((peer) => peer.member);
  }

  private freshRaftId(): string {
    for (;;) {
      const raftId = newRaftId(this.runtime);
      if (!this.peers.get(raftId) && !this.removedIds.has(raftId)) return raftId;
    }
  }

  // --- state shown on the page

  screen(nameOf: (nodeId: string) => string): RaftScreen {
    return raftScreen(this.node, this.raftId, this.leaderSince, this.members(), nameOf);
  }
}
