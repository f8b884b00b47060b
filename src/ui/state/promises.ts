/**
 * The lamps of the Raft view: what Raft promises, judged from what managers show, with the judges that the
 * fuzzer has (labs/raft-safety, labs/linearizable). A look comes ten times a second, so a lamp that goes
 * out tells of something that was really seen; one that stays lit proves nothing about what lay between.
 */
import type { NodeScreen, RaftLogEntry, RaftScreen } from '../../api';
import { RaftSafety, explain, type Operation, type SafetyProperty } from '../../labs';

export type PromiseName = SafetyProperty | 'linearizable';
/** What was seen against a promise, by its name. */
export type Broken = Readonly<Partial<Record<PromiseName, string>>>;

/** Reads and writes that are judged together; older ones are settled. */
const KEEP_OPERATIONS = 24;

/** The judges of one swarm. */
class Bench {
  readonly broken: Partial<Record<PromiseName, string>> = {};
  private readonly safety = new RaftSafety<RaftLogEntry>(textOf, (property, detail) => {
    this.broken[property] ??= detail;
  });
  private operations: Operation[] = [];
  private settled: string | undefined;
  private committed: string | undefined;
  private lastLook = 0;

  look(managers: readonly (readonly [string, RaftScreen])[], at: number): void {
    for (const [name, raft] of managers) this.safety.look(viewOf(name, raft));
    this.lookAtReads(managers, at);
    this.lastLook = at;
  }

  /** The log's end is a cell: commits change it, and each manager that takes itself for the leader reads it. */
  private lookAtReads(managers: readonly (readonly [string, RaftScreen])[], at: number): void {
    const serving = managers.filter(([, raft]) => serves(raft));
    const [, leader] = serving.toSorted(([, a], [, b]) => b.term - a.term)[0] ?? [];
    delete this.broken.linearizable;
    if (!leader) return;
    const next = String(leader.commit);
    if (this.committed !== next) {
      if (this.committed === undefined) this.settled = next;
      else this.note('commit', 'swap', this.committed, next, this.lastLook, at);
      this.committed = next;
    }
    for (const [name, raft] of serving) {
      this.note(name, 'read', String(raft.commit), undefined, at, at);
      if (!explain(this.operations, this.settled)) continue;
      this.operations.pop();
      this.broken.linearizable =
        `${name} answers reads from entry ${raft.commit}, though ${next} is committed: it was deposed ` +
        'and does not know it yet';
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

  /** A write is history now, and so is every read that may have come before it. */
  private settle({ effect, answeredAt = 0 }: Operation): void {
    if (effect.kind === 'read') return;
    this.settled = effect.after;
    this.operations = this.operations.filter(
      (other) => other.effect.kind === 'swap' || other.calledAt > answeredAt,
    );
  }
}

/** It answers calls: it has committed an entry of its own term. */
function serves(raft: RaftScreen): boolean {
  const last = raft.log.find((entry) => entry.index === raft.commit);
  return raft.role === 'leader' && last?.term === raft.term;
}

/** Names may be known to one manager and not to another, so they are left out. */
function textOf({ kind, summary, cause }: RaftLogEntry): string {
  return kind === 'membership' ? `${kind} ${cause}` : `${summary} ${cause}`;
}

function viewOf(name: string, raft: RaftScreen) {
  const { raftId, role, term, votedFor, commit, applied, lastIndex, log } = raft;
  const firstIndex = log[0]?.index ?? lastIndex + 1;
  return {
    name,
    raftId,
    role,
    term,
    votedFor,
    // The screen shows votes that are not on the disk yet; the fuzzer looks closer.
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

const benches = new Map<string, Bench>();
/** Swarm of each member, by the id of the member that was seen first. */
const swarms = new Map<string, string>();

/** Those who count each other as members are of one swarm. */
function swarmOf({ raftId, members }: RaftScreen): string {
  const ids = [raftId, ...members.map((member) => member.raftId)];
  const swarm = ids.map((id) => swarms.get(id)).find((known) => known !== undefined) ?? raftId;
  for (const id of ids) swarms.set(id, swarm);
  return swarm;
}

/** Time has gone back: what was seen has not happened yet. */
export function resetSafetyChecks(): void {
  benches.clear();
}

/** Looks at all managers; answers what is broken now, swarm by swarm put together. */
export function checkSafety(screens: Readonly<Record<string, NodeScreen>>, at: number): Broken {
  const bySwarm = new Map<string, (readonly [string, RaftScreen])[]>();
  for (const { name, power, raft } of Object.values(screens)) {
    if (!raft || power === 'off') continue;
    const swarm = swarmOf(raft);
    bySwarm.set(swarm, [...(bySwarm.get(swarm) ?? []), [name, raft]]);
  }
  let broken: Broken = {};
  for (const [swarm, managers] of bySwarm) {
    const bench = benches.get(swarm) ?? new Bench();
    benches.set(swarm, bench);
    bench.look(managers, at);
    broken = { ...broken, ...bench.broken };
  }
  return broken;
}
