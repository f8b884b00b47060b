/**
 * A leader's replication progress for one member (etcd-io/raft `tracker/progress.go`,
 * `tracker/inflights.go`).
 *
 * Probe: one append at a time until the logs are known to match. Replicate: appends are pipelined, as many as
 * the window allows. Snapshot: nothing is sent until the snapshot completes.
 */

export class Progress {
  public isLearner: boolean;
  private readonly maxInflight: number;
  state: 'probe' | 'replicate' | 'snapshot' = 'probe';
  /** Highest index known to be in the member's log. match < next. */
  match: number;
  /** Next index to send. */
  next: number;
  /** In the snapshot state: index of the snapshot being sent. */
  pendingSnapshot = 0;
  /** True if the member was heard from since the last quorum check. */
  recentActive = false;
  /** Set when no more appends may be sent until a response arrives. */
  paused = false;
  /** Highest commit index that was sent. */
  sentCommit = 0;
  /** The last index of each in-flight append, ascending. */
  private inflights: number[] = [];

  constructor(match: number, next: number, isLearner: boolean, maxInflight: number) {
    this.isLearner = isLearner;
    this.maxInflight = maxInflight;
    this.match = match;
    this.next = next;
  }

  private reset(state: 'probe' | 'replicate' | 'snapshot'): void {
    this.state = state;
    this.paused = false;
    this.pendingSnapshot = 0;
    this.inflights = [];
  }

  becomeProbe(): void {
    const after =
      this.state === 'snapshot' ? Math.max(this.match, this.pendingSnapshot) : this.match;
    this.reset('probe');
    this.next = after + 1;
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
  }

  becomeReplicate(): void {
    this.reset('replicate');
    this.next = this.match + 1;
  }

  becomeSnapshot(index: number): void {
    this.reset('snapshot');
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.sentCommit = index;
  }

  get isPaused(): boolean {
    return this.state === 'snapshot' || this.paused;
  }

  get windowFull(): boolean {
    return this.inflights.length >= this.maxInflight;
  }

  /** Records that an append with this many entries was sent. */
  sentEntries(count: number): void {
    if (this.state === 'replicate') {
      if (count > 0) {
        this.next += count;
        this.inflights.push(this.next - 1);
      }
      this.paused = this.windowFull;
    } else if (count > 0) {
      this.paused = true;
    }
  }

  /** Records that the member has everything up to `index`. Returns false if that was already known. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    if (this.next <= index) this.next = index + 1;
    this.paused = false;
    return true;
  }

  /**
   * Moves `next` back after the member rejected an append. `rejected` is the index of the entry that preceded
   * the append. Returns false if the rejection is stale.
   */
  maybeDecrease(rejected: number, hint: number): boolean {
    if (this.state === 'replicate') {
      if (rejected <= this.match) return false;
      this.next = this.match + 1;
      this.sentCommit = Math.min(this.sentCommit, this.next - 1);
      return true;
    }
    if (this.next - 1 !== rejected) return false;
    this.next = Math.max(Math.min(rejected, hint + 1), this.match + 1);
    this.sentCommit = Math.min(this.sentCommit, this.next - 1);
    this.paused = false;
    return true;
  }

  /** Stops counting the appends up to `index` as in flight, because the member has acknowledged them. */
  freeInflights(index: number): void {
    while (this.inflights.length > 0 && this.inflights[0]! <= index) this.inflights.shift();
    this.paused = this.windowFull;
  }

  /** Whether sending `committed` to the member could advance its commit index. */
  canBumpCommit(committed: number): boolean {
    return this.sentCommit < Math.min(committed, this.next - 1);
  }
}
