/** What the guide needs to show a step's goals: whose turn has come, and whether the learner has tried them. */
import { useState } from 'react';
import { create } from 'zustand';
import { isByLearner } from '../../../labs/index.ts';
import { partsOfGoals, shownGoals } from '../../../labs/guide/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { DRAFT, useLab } from '../../lab-state/lab-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { useRehearsal } from './rehearsal.ts';
import { stepCommands } from '../steps/step-commands.ts';

/** Changes when the learner's latest command starts, and when it ends. */
export function workStamp({ commands, traces } = useCommands.getState()): string {
  // Only the traces have the lines that were typed into a container's shell.
  const last = traces?.map(commandFacts).findLast(isByLearner);
  return `${commands.at(-1)?.at} ${last?.at} ${last?.endedAt}`;
}

/** The `workStamp` at which the goals' scripts last ran. */
export const useScriptStamp = create(() => '');
export const noteScriptsRun = (stamp: string): void => useScriptStamp.setState(stamp, true);

export function useShownGoals() {
  const lab = useLab((s) => s.lab);
  const progress = useLab((s) => s.progress);
  const step = lab.steps[progress.step];
  const played = useRehearsal((s) => (s.lab === lab ? s.steps[progress.step] : undefined));
  const owners = step?.checks.length ? partsOfGoals(step, played) : [];
  const shown =
    step && lab.id !== DRAFT ? shownGoals(step, progress, owners) : owners.map(() => true);
  return { owners, shown };
}

/**
 * Whether a command has ended since the card at this index opened. True if the cluster doesn't report commands.
 */
export function useIsTried(card: number): boolean {
  const ended = useCommands(
    () =>
      stepCommands()
        ?.map(commandFacts)
        .filter(({ isTyped, status }) => !isTyped || status !== undefined).length,
  );
  const [start, setStart] = useState({ card, ended: 0 });
  if (ended === undefined) return true;
  if (start.card !== card || ended < start.ended) setStart({ card, ended });
  return ended > start.ended;
}
