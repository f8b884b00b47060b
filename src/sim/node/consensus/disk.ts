/**
 * The contents of a manager's raft directory: the write-ahead log and the latest snapshot (swarmkit
 * `manager/state/raft/storage`). It is part of the node's disk, so it survives power-off and holds only
 * writes that were acknowledged as durable. Differs: one unencrypted record instead of files.
 */
import {
  EMPTY_SNAPSHOT,
  type Entry,
  type HardState,
  type Snapshot,
} from '../../../cluster/raft/index.ts'; // deferred

export interface StoredLog {
  readonly raftId: string;
  hardState: HardState;
  snapshot: Snapshot;
  /** The entries after the snapshot's index. */
  entries: Entry[];
}

/** The state that must be persisted for one Ready (a batch of output from the Raft core). */
export interface LogWrite {
  readonly hardState: HardState | undefined;
  readonly snapshot: Snapshot | undefined;
  readonly entries: readonly Entry[];
}

export class RaftDisk {
  stored: StoredLog | undefined;

  erase(): void {
    this.stored = undefined;
  }

  format(raftId: string, entries: readonly Entry[], hardState: HardState): StoredLog {
    this.stored = { raftId, hardState, snapshot: EMPTY_SNAPSHOT, entries: [...entries] };
    return this.stored;
  }

  /** Applies a finished write. Stored entries at or after the index of its first entry are replaced. */
  save(write: LogWrite): void {
    const { stored } = this;
    if (!stored) return;
    if (write.snapshot) {
      stored.snapshot = write.snapshot;
      stored.entries = [];
    }
    const first = write.entries[0];
    if (first) {
      while (stored.entries.length > 0 && stored.entries.at(-1)!.index >= first.index)
        stored.entries.pop();
      stored.entries.push(...write.entries);
    }
    if (write.hardState) this.saveHardState(write.hardState);
  }

  /** Stores the term, vote and commit index. The commit index is capped at the last entry on this disk. */
  saveHardState(hardState: HardState): void {
    const { stored } = this;
    if (!stored) return;
    const last = stored.entries.at(-1)?.index ?? stored.snapshot.index;
    stored.hardState = { ...hardState, commit: Math.min(hardState.commit, last) };
  }

  /** Stores a locally created snapshot; entries up to its index are no longer needed. */
  compact(snapshot: Snapshot): void {
    const { stored } = this;
    if (!stored) return;
    stored.snapshot = snapshot;
    stored.entries = stored.entries.filter((entry) => entry.index > snapshot.index);
  }
}

/** Size of a write on disk, in bytes. */
export function writeBytes(write: LogWrite): number {
  let bytes = 64;
  for (const entry of write.entries) bytes += entry.bytes + 32;
  if (write.snapshot) bytes += snapshotBytes(write.snapshot);
  return bytes;
}

export function snapshotBytes(snapshot: Snapshot): number {
  return JSON.stringify(snapshot.data ?? null).length;
}
