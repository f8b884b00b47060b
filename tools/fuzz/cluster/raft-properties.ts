/**
 * Raft checks for the cluster fuzzer. After each slice of virtual time, every manager's state and log is
 * passed to the checker of Raft's safety properties (labs/safety/raft-safety.ts). Managers that have applied the
 * same log entries must also have identical stores.
 */
import type { InlineCluster } from '../../../src/host/inline/index.ts';
import { RaftSafety, type MemberView } from '../../../src/labs/safety/raft-safety.ts';
import type { Entry } from '../../../src/cluster/raft/index.ts';
import {
  entryText,
  managerOf,
  type ManagerInside,
} from '../../../src/testing/fuzz/cluster/inside.ts';
import { Violation } from './violation.ts';

export class RaftProperties {
  private readonly cluster: InlineCluster;
  private readonly safety = new RaftSafety<Entry>(entryText, (property, detail) => {
    throw new Violation(property, detail);
  });
  private readonly texts = new WeakMap<object, string>();
  /**
   * Periods in which a leader from an earlier term still considered itself leader: the first and last instant
   * of each.
   */
  private readonly staleReigns: { from: number; to: number }[] = [];

  /** A node with a damaged disk, which Raft's guarantees don't cover. */
  exempt: string | undefined;

  constructor(cluster: InlineCluster) {
    this.cluster = cluster;
  }

  /** Checks the managers' current state; throws `Violation` if a safety property is broken. */
  look(): void {
    let stale = false;
    for (const name of this.cluster.nodes) {
      const manager = managerOf(this.cluster, name);
      if (!manager || name === this.exempt) continue;
      this.safety.look(viewOf(name, manager));
      const { role, term } = manager.consensus.node.core;
      // A leader from an earlier term is stale even if its successor has since gone down, because it still
      // lacks the successor's commits.
      stale ||= role === 'leader' && term < this.safety.latestReign;
    }
    if (stale) this.noteStaleReign();
  }

  /**
   * Whether a stale leader (one that had already been replaced) may have answered requests between `from` and
   * `to`.
   */
  hadStaleLeader(from: number, to: number): boolean {
    return this.staleReigns.some((reign) => reign.from <= to && from <= reign.to);
  }

  private noteStaleReign(): void {
    const { now } = this.cluster;
    const last = this.staleReigns.at(-1);
    if (last && now - last.to < 2_000_000) last.to = now;
    else this.staleReigns.push({ from: now - 2_000_000, to: now + 2_000_000 });
  }

  /** Serializes a store snapshot for comparison. Records are immutable, so each record's JSON is cached. */
  private textOf(snapshot: Readonly<Record<string, readonly object[]>>): string {
    let text = '';
    for (const [table, records] of Object.entries(snapshot)) {
      text += `\n${table}`;
      for (const record of records) {
        let own = this.texts.get(record);
        if (own === undefined) this.texts.set(record, (own = JSON.stringify(record)));
        text += `\n${own}`;
      }
    }
    return text;
  }

  /** Managers with the same applied index must have identical stores. */
  compareStores(): void {
    const byApplied = new Map<number, { readonly name: string; readonly text: string }>();
    for (const name of this.cluster.nodes) {
      const manager = managerOf(this.cluster, name);
      if (!manager || name === this.exempt) continue;
      const { applied } = manager.consensus.node.core.log;
      const text = this.textOf(manager.store.snapshot());
      const other = byApplied.get(applied);
      if (!other) byApplied.set(applied, { name, text });
      else if (other.text !== text) {
        const where = firstDifference(other.text, text);
        throw new Violation(
          'state machine safety',
          `the stores of ${other.name} and ${name} differ at ${applied}: ${where}`,
        );
      }
    }
  }
}

function viewOf(name: string, { consensus }: ManagerInside): MemberView<Entry> {
  const { role, term, votedFor, log } = consensus.node.core;
  const { committed, applied, firstIndex, lastIndex, lastTerm } = log;
  return {
    name,
    raftId: consensus.raftId,
    role,
    term,
    votedFor,
    durable: consensus.saving === undefined,
    committed,
    applied,
    firstIndex,
    lastIndex,
    lastTerm,
    termBefore: log.term(firstIndex - 1) ?? 0,
    at: (index) => log.at(index),
  };
}

function firstDifference(a: string, b: string): string {
  let at = 0;
  while (at < a.length && a[at] === b[at]) at++;
  return `"${a.slice(Math.max(0, at - 60), at + 60)}" and "${b.slice(Math.max(0, at - 60), at + 60)}"`;
}
