/** What the page knows of the learner's run, as the guide's input. */
import type { LabView } from '../../../labs/index.ts';
import type { Observation } from '../../../labs/guide/index.ts';
import { commandFacts } from '../../../model/index.ts';
import { isAssigned, useLab } from '../../lab-state/lab-store.ts';
import { checkView } from '../../state/check-view.ts';
import { currentMode, host } from '../../state/cluster.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useCommands } from '../../state/command-store.ts';
import { currentRehearsal } from './rehearsal.ts';
import { stepCommands } from '../steps/step-commands.ts';

/** The lab's own flag misses work that was done with the mouse. */
function hasActed(): boolean {
  const { starts, reached } = useLab.getState();
  const since = starts[reached]?.at ?? Infinity;
  const { traces = [] } = useCommands.getState();
  return traces.map(commandFacts).some(({ at, isAction }) => isAction && at > since);
}

export function observation(scripts: LabView['scripts'] = {}): Omit<Observation, 'editedAt'> {
  const { lab, progress, reached, isTouched } = useLab.getState();
  const isRevisit = progress.step !== reached;
  return {
    lab,
    rehearsal: currentRehearsal(),
    progress,
    view: { ...checkView(), printed: progress.printed, commands: stepCommands(), scripts },
    now: useCluster.getState().clock.now,
    isTouched: isRevisit || isTouched || hasActed(),
    isOtherEngine: currentMode() === 'real' || host().isOlder,
    isGraded: isAssigned(useLab.getState()),
    isRevisit,
  };
}
