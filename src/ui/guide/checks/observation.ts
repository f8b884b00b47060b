/** What the page knows of the learner's run, as the guide's input. */
import type { LabView } from '../../../labs';
import type { Observation } from '../../../labs/guide';
import { commandFacts } from '../../../model';
import { isAssigned, useLab } from '../../lab-state/lab-store';
import { checkView } from '../../state/check-view';
import { currentMode, host } from '../../state/cluster';
import { useCluster } from '../../state/cluster-store';
import { useCommands } from '../../state/command-store';
import { currentRehearsal } from './rehearsal';
import { stepCommands } from '../steps/step-commands';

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
