/** Comparison of the managers' logs. */
import type { RaftLogEntry, RaftScreen } from '../../../api/index.ts';
import type { BoardEntry } from '../board/board.ts';

function entryAt({ log }: RaftScreen, index: number): RaftLogEntry | undefined {
  return log[index - (log[0]?.index ?? 0)];
}

/** The first index at which two logs hold entries of different terms; Infinity if there is none. */
export function divergesAt(raft: RaftScreen, other: RaftScreen | undefined): number {
  const differs = ({ index, term }: RaftLogEntry) =>
    ((other && entryAt(other, index))?.term ?? term) !== term;
  return raft.log.find(differs)?.index ?? Infinity;
}

export function stateOf(index: number, raft: RaftScreen, divergence: number): BoardEntry['state'] {
  if (index <= (raft.commit ?? 0)) return 'committed';
  return index >= divergence ? 'conflict' : 'uncommitted';
}
