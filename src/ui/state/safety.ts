/**
 * Checks Raft's safety properties against the state that managers report, with the fuzzer's checkers
 * (labs/safety). The state is sampled ten times a second, so a reported violation
 * is real, but one that falls between two samples can be missed.
 */
import { english } from '../../i18n/index.ts';
import type { RaftLogEntry, RaftScreen } from '../../api/index.ts';
import { RaftSafety, explain, type Operation, type SafetyProperty } from '../../labs/index.ts';
import type { ManagerFacts } from '../../model/index.ts';

export type PropertyName = SafetyProperty | 'linearizable';
/** The observed violation of each property that has one. */
export type Broken = Readonly<Partial<Record<PropertyName, string>>>;

/** The number of reads and writes that are checked together. Older ones are settled. */
const KEEP_OPERATIONS = 24;

/** The checkers of one swarm. */
class SwarmChecker {
  readonly broken: Partial<Record<PropertyName, string>> = {};
  private readonly safety = new RaftSafety<RaftLogEntry>(textOf, (property, detail) => {
    this.broken[property] ??= detail;
  });
  private operations: Operation[] = [];
  private settled: string | undefined;
  private committed: string | undefined;
  private lastSample = 0;

  check(managers: readonly (readonly [string, RaftScreen])[], at: number): void {
    for (const [name, raft] of managers) this.safety.look(viewOf(name, raft));
    this.checkReads(managers, at);
    this.lastSample = at;
  }

  /** Treats the commit index as a register: commits write it, and every manager that acts as leader reads it. */
  private checkReads(managers: readonly (readonly [string, RaftScreen])[], at: number): void {
    const serving = managers.filter(([, raft]) => serves(raft));
    const [, leader] = serving.toSorted(([, a], [, b]) => b.term - a.term)[0] ?? [];
    delete this.broken.linearizable;
    if (!leader) return;
    const next = String(leader.commit);
    if (this.committed !== next) {
      if (this.committed === undefined) this.settled = next;
      else this.note('commit', 'swap', this.committed, next, this.lastSample, at);
      this.committed = next;
    }
    for (const [name, raft] of serving) {
      this.note(name, 'read', String(raft.commit), undefined, at, at);
      if (!explain(this.operations, this.settled)) continue;
      this.operations.pop();
      this.broken.linearizable = english`${name} serves reads from entry ${raft.commit}, although entry ${next} is committed. It doesn’t know yet that it has been replaced`;
    }
  }

  private note(
    client: string,
    kind: 'read' | 'swap',
    before: string,
    after: string | undefined,
    calledAt: number,
    answeredAt: number,
  ): void {
    const effect = { kind, before, after };
    this.operations.push({ key: 'log', client, text: before, effect, calledAt, answeredAt });
    while (this.operations.length > KEEP_OPERATIONS) this.settle(this.operations.shift()!);
  }

  /** Drops a write from the checked history, along with every read that may have preceded it. */
  private settle({ effect, answeredAt = 0 }: Operation): void {
    if (effect.kind === 'read') return;
    this.settled = effect.after;
    this.operations = this.operations.filter(
      (other) => other.effect.kind === 'swap' || other.calledAt > answeredAt,
    );
  }
}

/** A leader serves requests once it has committed an entry of its own term. */
function serves(raft: RaftScreen): boolean {
  const last = raft.log.find((entry) => entry.index === raft.commit);
  return raft.role === 'leader' && last?.term === raft.term;
}

/** Leaves out node names, which one manager may know before another. */
function textOf({ kind, summary, cause }: RaftLogEntry): string {
  return kind === 'membership' ? `${kind} ${cause}` : `${summary} ${cause}`;
}

function viewOf(name: string, raft: RaftScreen) {
  const { raftId, role, term, votedFor, commit = 0, applied = 0, lastIndex = 0, log } = raft;
  const firstIndex = log[0]?.index ?? lastIndex + 1;
  return {
    name,
    raftId,
    role,
    term,
    votedFor,
    // The reported state includes votes that are not on disk yet. Only the fuzzer checks durability.
    durable: false,
    committed: commit,
    applied,
    firstIndex,
    lastIndex,
    lastTerm: log.at(-1)?.term ?? 0,
    termBefore: undefined,
    at: (index: number) => log[index - firstIndex],
  };
}

const checkers = new Map<string, SwarmChecker>();
/** The swarm of each member. A swarm is identified by the first member seen. */
const swarms = new Map<string, string>();
/** The number of members that each manager last reported. */
const sizes = new Map<string, number>();

/** Managers that list each other as members belong to the same swarm. */
function swarmOf({ raftId, members }: RaftScreen): string {
  const ids = [raftId, ...members.map((member) => member.raftId)];
  const swarm = ids.map((id) => swarms.get(id)).find((known) => known !== undefined) ?? raftId;
  for (const id of ids) swarms.set(id, swarm);
  return swarm;
}

/** Forgets all observations, after a rewind. */
export function resetSafetyChecks(): void {
  checkers.clear();
}

/** Checks all managers and returns the current violations of all swarms. */
export function checkSafety(all: readonly ManagerFacts[], at: number): Broken {
  const bySwarm = new Map<string, (readonly [string, RaftScreen])[]>();
  for (const { name, state, raft } of all) {
    if (state === 'off' || state === 'stopped') continue;
    const swarm = swarmOf(raft);
    // `--force-new-cluster` starts a new Raft cluster, and reuses the positions of uncommitted entries.
    if (raft.members.length === 1 && (sizes.get(raft.raftId) ?? 1) > 1) checkers.delete(swarm);
    sizes.set(raft.raftId, raft.members.length);
    bySwarm.set(swarm, [...(bySwarm.get(swarm) ?? []), [name, raft]]);
  }
  let broken: Broken = {};
  for (const [swarm, managers] of bySwarm) {
    const checker = checkers.get(swarm) ?? new SwarmChecker();
    checkers.set(swarm, checker);
    checker.check(managers, at);
    broken = { ...broken, ...checker.broken };
  }
  return broken;
}
