/**
 * The interface to the Raft core (etcd-io/raft `rawnode.go`). Call `tick`, `step` and `propose`. While
 * `hasReady`, take a `Ready`, persist its state, send its messages, apply its entries, then call `advance`.
 */
import type { ConfChange, Entry, Membership, RaftId, RaftMessage, Snapshot } from './message.ts';
import { Raft, type HardState, type RaftConfig, type ReadState, type StoredState } from './raft.ts';

/**
 * A batch of work for the caller, to be done in this order: persist the state and entries, send the messages,
 * apply the committed entries.
 */
export interface Ready {
  /** Set when the term, vote or commit index changed. */
  readonly hardState: HardState | undefined;
  /** A snapshot from the leader that replaces the whole log: persist it and load its data. */
  readonly snapshot: Snapshot | undefined;
  /** New entries to persist. They replace stored entries from their first index on. */
  readonly entries: readonly Entry[];
  readonly messages: readonly RaftMessage[];
  /** Committed entries to apply. */
  readonly committed: readonly Entry[];
  readonly readStates: readonly ReadState[];
}

export class RaftNode {
  private readonly raft: Raft;
  private saved: HardState;
  private underWay: Ready | undefined;

  constructor(config: RaftConfig, stored: StoredState) {
    this.raft = new Raft(config, stored);
    this.saved = this.hardState();
  }

  /** A read-only view of the Raft state machine. Only this class modifies the state machine. */
  get core(): Readonly<Pick<Raft, Observable>> {
    return this.raft;
  }

  tick(): void {
    this.raft.tick();
  }
  campaign(): void {
    this.raft.campaign();
  }
  heartbeat(): void {
    this.raft.heartbeat();
  }
  setElectionTicks(ticks: number): void {
    this.raft.setElectionTicks(ticks);
  }
  step(m: RaftMessage): void {
    this.raft.step(m);
  }
  /**
   * Returns false if the command is rejected immediately (there is no leader, or a leadership transfer is in
   * progress).
   */
  propose(data: unknown, bytes: number): boolean {
    return this.raft.propose('normal', data, bytes);
  }
  /** Proposes several commands at once. Leader only. */
  proposeAll(commands: readonly { data: unknown; bytes: number }[]): boolean {
    return this.raft.proposeAll(commands);
  }
  proposeConfChange(change: ConfChange): boolean {
    return this.raft.propose('membership', change, 64);
  }
  applyConfChange(change: ConfChange): void {
    this.raft.applyConfChange(change);
  }
  setMembership(membership: Membership): void {
    this.raft.setMembership(membership);
  }
  transferLeadership(to: RaftId): void {
    this.raft.transferLeadership(to);
  }
  readIndex(context: string): boolean {
    return this.raft.readIndex(context);
  }
  reportUnreachable(id: RaftId): void {
    this.raft.reportUnreachable(id);
  }
  reportSnapshot(id: RaftId, ok: boolean): void {
    this.raft.reportSnapshot(id, ok);
  }

  /** Replaces the log up to the applied index with a snapshot, keeping `keep` entries for slow members. */
  compact(data: unknown, keep: number): Snapshot {
    const { log } = this.raft;
    const index = log.applied;
    const snapshot: Snapshot = {
      index,
      term: log.term(index) ?? log.snapshot.term,
      membership: { voters: [...this.raft.voters], learners: [...this.raft.learners] },
      data,
    };
    log.compact(snapshot, index - keep);
    return snapshot;
  }

  private hardState(): HardState {
    const { term, votedFor, log } = this.raft;
    return { term, votedFor, commit: log.committed };
  }

  private hardStateChanged(): boolean {
    const { term, votedFor, log } = this.raft;
    const { saved } = this;
    return term !== saved.term || votedFor !== saved.votedFor || log.committed !== saved.commit;
  }

  /** Whether there is work to do. Always false while a `Ready` is being processed. */
  hasReady(): boolean {
    if (this.underWay) return false;
    const { log, messages, readStates } = this.raft;
    return (
      messages.length > 0 ||
      log.unsavedSnapshot !== undefined ||
      log.stable < log.lastIndex ||
      log.applied < log.committed ||
      readStates.length > 0 ||
      this.hardStateChanged()
    );
  }

  ready(): Ready {
    const { raft } = this;
    const { log } = raft;
    const snapshot = log.unsavedSnapshot;
    // Apply only entries that are durable on this member.
    const applyTo = Math.min(log.committed, log.stable);
    const from = snapshot ? snapshot.index : log.applied;
    const ready: Ready = {
      hardState: this.hardStateChanged() ? this.hardState() : undefined,
      snapshot,
      entries: log.range(log.stable, log.lastIndex),
      messages: raft.messages,
      committed: log.range(from, applyTo),
      readStates: raft.readStates,
    };
    if (raft.messages.length > 0) raft.messages = [];
    if (raft.readStates.length > 0) raft.readStates = [];
    this.underWay = ready;
    return ready;
  }

  /** Signals that the last `Ready` has been processed. */
  advance(): void {
    const ready = this.underWay;
    if (!ready) return;
    this.underWay = undefined;
    const { log } = this.raft;
    if (ready.hardState) this.saved = ready.hardState;
    if (ready.snapshot && log.unsavedSnapshot === ready.snapshot) {
      log.unsavedSnapshot = undefined;
      log.applied = Math.max(log.applied, ready.snapshot.index);
    }
    const applied = ready.committed[ready.committed.length - 1];
    if (applied) log.applied = Math.max(log.applied, applied.index);
    const last = ready.entries[ready.entries.length - 1];
    // Mark the persisted entries as stable, unless they were overwritten in the log while being written to
    // disk.
    if (last && log.matchTerm(last.index, last.term)) log.stable = Math.max(log.stable, last.index);
    this.raft.ownEntriesStable();
  }
}

/** The fields of the Raft state machine that code outside `RaftNode` may read. */
type Observable =
  | 'id'
  | 'role'
  | 'term'
  | 'votedFor'
  | 'leader'
  | 'log'
  | 'voters'
  | 'learners'
  | 'progress'
  | 'votes'
  | 'promotable'
  | 'electionElapsed'
  | 'electionTimeout'
  | 'electionTicks'
  | 'leadTransferee';
