/** The Raft log positions that a scene draws, and each manager's entries at them. */
import type { RaftLogEntry } from '../../api/index.ts';
import type { ManagerFacts } from '../cluster/facts.ts';
import { entryChange, isClientWrite } from '../commands/entries.ts';
import type { SceneWrite } from './facts.ts';

const ROWS = 2;

export const hasLog = ({ state }: ManagerFacts): boolean => state !== 'off' && state !== 'stopped';

const isElection = (entry: RaftLogEntry) => entryChange(entry).kind === 'leader';

/**
 * The positions are those of the latest client writes in any manager's log, so a rival entry is drawn beside the
 * write that it competes with. Without any, a scene that is about the log shows the latest elections.
 */
export function writesOf(
  { raft, swarm }: ManagerFacts,
  managers: readonly ManagerFacts[],
  isAboutLog: boolean,
): (SceneWrite | null)[] {
  const entries = managers.flatMap((each) =>
    each.swarm === swarm && hasLog(each) ? each.raft.log : [],
  );
  const writes = entries.filter(isClientWrite);
  const shown = writes.length === 0 && isAboutLog ? entries.filter(isElection) : writes;
  const positions = [...new Set(shown.map(({ index }) => index))].sort((a, b) => a - b);
  return positions.slice(-ROWS).map((index) => {
    const entry = raft.log.find((each) => each.index === index);
    if (!entry) return null;
    const { term } = entry;
    const hasRival = entries.some((each) => each.index === index && each.term !== term);
    return {
      change: entryChange(entry),
      isCommitted: index <= (raft.commit ?? 0),
      ...((hasRival || isElection(entry)) && { term }),
    };
  });
}
