/**
 * The offer to move an unfinished lab from an earlier simulator build to the current one. A run resumes on the
 * build that made it, but a lab's text is always the latest, and may use commands that the old build lacks.
 */
import { useState } from 'react';
import { t } from '../../../i18n/index.ts';
import { stepDone } from '../../../labs/index.ts';
import { useRuns } from '../../state/run/runs-state.ts';
import { rebuild } from '../solutions/catch-up.ts';
import {
  DRAFT,
  isAssigned,
  isSettingUp,
  useLab,
  type LabState,
} from '../../lab-state/lab-store.ts';

/** A lab that starts from a saved run is meant for that run's build. */
function isAffected(state: LabState): boolean {
  const { lab, progress, isStarted, isTouched } = state;
  const step = lab.steps[progress.step];
  if (!step || lab.id === DRAFT || lab.run !== undefined || isSettingUp(state)) return false;
  const isPassed = step.checks.length > 0 && stepDone(step, progress);
  return (isStarted || isTouched) && !isPassed && state.reached < lab.steps.length;
}

export function EarlierBuild() {
  const state = useLab();
  const isSaved = useRuns((s) => s.refusal === undefined);
  const [dismissed, setDismissed] = useState('');
  const isInAssignment = isAssigned(state);
  // The offer returns in each step, because any of them may need the current build.
  const place = isInAssignment ? 'assignment' : `${state.lab.id} ${state.progress.step}`;
  if (!isAffected(state) || dismissed === place) return null;
  // An assignment has its own copy of the lab's text, and only steps that are in the submitted run count.
  const offer = isSaved
    ? t`If you rebuild the step, you keep your progress and answers, and this run stays in My runs.`
    : t`If you rebuild the step, you keep your progress and answers, and this run stays on the timeline until you close the tab.`;
  const text = isInAssignment
    ? t`You started this lab on an earlier simulator version. Finish it there: grading uses the same version.`
    : `${t`This run uses an earlier simulator version, where this step may not work.`} ${offer}`;
  return (
    <div className="step-status" role="status" data-state="earlier">
      <p>{text}</p>
      {!isInAssignment && (
        <button
          type="button"
          onClick={() => void rebuild(state.reached)}
        >{t`Rebuild on the current version`}</button>
      )}
      <button type="button" onClick={() => setDismissed(place)}>
        {isInAssignment ? t`Dismiss` : t`Not now`}
      </button>
    </div>
  );
}
