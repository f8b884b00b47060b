/** The goals of a step that isn't on the screen, evaluated in today's cluster. */
import { evaluateGoals, isByLearner, type LabProgress, type LabView } from '../../../labs/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { currentLab } from '../../lab-state/lab-store.ts';
import { checkView } from '../../state/check-view.ts';
import { useCommands } from '../../state/command-store.ts';
import { survivalResults } from './survival-checks.ts';

/** `since` is the time at which the step started, and `printed` the terminals' output from then on. */
export function evaluateLeftStep(
  progress: LabProgress,
  since: number,
  printed: LabProgress['printed'],
  exitCodes?: Readonly<Record<string, number>>,
): LabProgress {
  const commands = useCommands.getState().traces?.filter((trace) => {
    const facts = commandFacts(trace);
    return isByLearner(facts) && facts.at >= since;
  });
  const scripts: LabView['scripts'] = exitCodes ? { ...exitCodes, ...survivalResults } : {};
  return evaluateGoals(currentLab(), progress, { ...checkView(), printed, commands, scripts });
}
