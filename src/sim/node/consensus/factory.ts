/**
 * Creates a manager's Raft log on this node's disk, for each way a manager can start (swarmkit `raft.go`
 * JoinAndStart, `storage.go` loadAndStart).
 */
import type { Runtime } from '../../../lib/base/index.ts';
import type { ConfChange, Entry } from '../../../cluster/raft/index.ts';
import type {
  Consensus,
  ConsensusFactory,
  ConsensusMember,
  ConsensusOwner,
  ConsensusStart,
} from '../../../cluster/swarm/index.ts';
import type { RaftDisk } from './disk.ts';
import type { MembershipContext, SnapshotData } from './entries.ts';
import type { ConsensusPorts, RaftWire } from './ports.ts';
import { RaftConsensus } from './raft-consensus.ts'; // deferred
import { newRaftId } from './raft-id.ts';

export class RaftConsensusFactory implements ConsensusFactory {
  private readonly runtime: Runtime;
  private readonly ports: ConsensusPorts;
  private readonly disk: RaftDisk;
  /** The most recently created Raft log, so that injected faults can reach it. */
  private current: RaftConsensus | undefined;
  /**
   * The election timeout set by `chaos`. It is kept here so that it also applies if the node becomes a manager
   * later.
   */
  private electionTicks: number | undefined;

  constructor(runtime: Runtime, ports: ConsensusPorts, disk: RaftDisk) {
    this.runtime = runtime;
    this.ports = ports;
    this.disk = disk;
  }

  /**
   * Whether the disk holds a Raft log entry or snapshot. A manager that went down before receiving its first
   * entry knows no peers, so it counts as having no state and joins again.
   */
  hasState(): boolean {
    const { stored } = this.disk;
    return stored !== undefined && (stored.entries.length > 0 || stored.snapshot.index > 0);
  }

  erase(): void {
    this.disk.erase();
  }

  receiveEarly(fromAddress: string, message: unknown): void {
    const wire = message as RaftWire;
    if (wire.kind === 'health')
      this.ports.send(fromAddress, 'healthy', 16, { kind: 'healthy', id: wire.id });
  }

  create(owner: ConsensusOwner, start: ConsensusStart): Consensus {
    const members = this.prepare(start);
    this.current = new RaftConsensus(this.runtime, this.ports, this.disk, owner, members);
    if (this.electionTicks) this.current.setElectionTicks(this.electionTicks);
    return this.current;
  }

  /** Fires a Raft timer now; does nothing if no manager is running. */
  fire(timer: 'campaign' | 'heartbeat'): void {
    this.current?.fire(timer);
  }

  setElectionTicks(ticks: number): void {
    this.electionTicks = ticks;
    this.current?.setElectionTicks(ticks);
  }

  /** Prepares the on-disk state that the log starts from. */
  private prepare(start: ConsensusStart): readonly ConsensusMember[] {
    const { disk } = this;
    switch (start.kind) {
      case 'bootstrap': {
        const raftId = newRaftId(this.runtime);
        const member: ConsensusMember = Object.freeze({
          raftId,
          nodeId: start.nodeId,
          address: start.address,
        });
        const entry = membershipEntry(1, 1, 'add', member, this.runtime.cause);
        disk.format(raftId, [entry], { term: 1, votedFor: '', commit: 1 });
        return [member];
      }
      case 'join': {
        const { raftId } = start.self;
        const { stored } = disk;
        // If the node rejoins with the same Raft ID, it keeps its stored term and vote.
        const kept = stored?.raftId === raftId ? stored.hardState : undefined;
        disk.format(raftId, [], kept ?? { term: 0, votedFor: '', commit: 0 });
        return start.members;
      }
      case 'restart':
        return [];
      case 'force-new-cluster':
        this.forceAlone();
        return [];
    }
  }

  /**
   * Turns this manager into a single-member Raft cluster: drops uncommitted log entries and commits the
   * removal of every other member.
   */
  private forceAlone(): void {
    const stored = this.disk.stored!;
    const { commit, term } = stored.hardState;
    stored.entries = stored.entries.filter((entry) => entry.index <= commit);
    const members = new Map<string, ConsensusMember>();
    const data = stored.snapshot.data as SnapshotData | undefined;
    for (const member of data?.members ?? []) members.set(member.raftId, member);
    for (const entry of stored.entries) {
      if (entry.kind !== 'membership') continue;
      const change = entry.data as ConfChange;
      if (change.op === 'remove') members.delete(change.id);
      else members.set(change.id, (change.context as MembershipContext).member);
    }
    let index = stored.entries.at(-1)?.index ?? stored.snapshot.index;
    for (const member of members.values()) {
      if (member.raftId === stored.raftId) continue;
      const { cause } = this.runtime;
      stored.entries.push(membershipEntry(term, ++index, 'remove', member, cause));
    }
    stored.hardState = { ...stored.hardState, commit: index };
  }
}

function membershipEntry(
  term: number,
  index: number,
  op: 'add' | 'remove',
  member: ConsensusMember,
  cause: number,
): Entry {
  const context: MembershipContext = Object.freeze({ member, origin: '', cause });
  const data: ConfChange = Object.freeze({ op, id: member.raftId, context });
  return Object.freeze({ term, index, kind: 'membership', data, bytes: 64 });
}
