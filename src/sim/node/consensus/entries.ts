/**
 * The contents of entries in the swarm's Raft log (swarmkit `api.InternalRaftRequest` and the context of its
 * membership changes), and the line that the page shows for each.
 */
import type { EntryChange, RaftLogEntry } from '../../../api/index.ts';
import type { ConfChange, Entry } from '../../../cluster/raft/index.ts';
import type { ConsensusMember, StoreChange } from '../../../cluster/swarm/index.ts';
import { aboutChanges } from './about-changes.ts';

/** A store transaction. */
export interface CommandData {
  readonly changes: readonly StoreChange[];
  readonly summary: string;
  readonly change?: EntryChange | undefined;
  /** Identifies the proposal and the member that made it; differs after each restart of that member. */
  readonly origin: string;
  readonly cause: number;
}

/** Extra data attached to a Raft membership change: the member concerned and the origin of the request. */
export interface MembershipContext {
  readonly member: ConsensusMember;
  readonly origin: string;
  readonly cause: number;
}

/** The contents of a snapshot besides Raft's own metadata. */
export interface SnapshotData {
  readonly members: readonly ConsensusMember[];
  readonly removed: readonly string[];
  readonly store: unknown;
}

export function commandOf(entry: Entry): CommandData | undefined {
  return entry.data as CommandData | undefined;
}

export function describeEntry(entry: Entry, nameOf: (nodeId: string) => string): RaftLogEntry {
  const { index, term } = entry;
  if (entry.kind === 'membership') {
    const change = entry.data as ConfChange;
    const { member, cause } = change.context as MembershipContext;
    const op = change.op === 'add-learner' ? 'add' : change.op;
    const verb = op === 'remove' ? 'removed' : op === 'update' ? 'moved' : 'added';
    const name = nameOf(member.nodeId);
    const summary = `manager ${name} ${verb}`;
    return {
      index,
      term,
      kind: 'membership',
      summary,
      cause,
      change: { kind: `manager-${op}`, name },
    };
  }
  const command = commandOf(entry);
  if (!command)
    return {
      index,
      term,
      kind: 'empty',
      summary: 'new leader',
      cause: 0,
      change: { kind: 'leader' },
    };
  const { summary, cause, change = aboutChanges(command.changes, nameOf) } = command;
  return { index, term, kind: 'command', summary, cause, change };
}
