/** The Raft log entries that one action has caused so far. */
import type { RaftLogEntry } from '../../api/index.ts';
import type { ManagerFacts } from './facts.ts';

export interface Consequences {
  /** Log entries, oldest first. */
  readonly entries: readonly RaftLogEntry[];
  /** How many managers hold the newest of them, and how many there are. */
  readonly held: number;
  readonly managers: number;
}

export function consequencesOf(managers: readonly ManagerFacts[], cause: number): Consequences {
  const rafts = managers.map(({ raft }) => raft);
  const logs = rafts.map((raft) => raft.log.filter((entry) => entry.cause === cause));
  // A leader that is cut off holds entries that no other manager has, so use the longest list.
  const entries = logs.reduce((a, b) => (b.length > a.length ? b : a), []);
  const last = entries.at(-1);
  return {
    entries,
    held: logs.filter((log) => log.some((e) => e.index === last?.index && e.term === last.term))
      .length,
    managers: managers[logs.indexOf(entries)]?.total ?? 0,
  };
}
