/** Offers to return to an earlier visit: to the lab's saved run, or else to the step that was reached. */
import { useMemo } from 'react';
import { isPractice, labText } from '../../../labs/index.ts';
import { t } from '../../../i18n/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { otherRun } from '../progress/lab-tie.ts';
import { openSavedRun } from '../setup/open-lab.ts';
import { catchUpTo } from './catch-up.ts';
import { forgetEarlier, showStep } from '../steps/lab-steps.ts';
import { creditStepsBefore, isBusy, useLab } from '../../lab-state/lab-store.ts';

export function Earlier() {
  return useHasOtherRun() ? <SavedRun /> : <FurthestStep />;
}

/** A finished practice task isn't offered, because it would give the next attempt away. */
export function useHasOtherRun(): boolean {
  const lab = useLab((s) => s.lab);
  const isOffered = useLab((s) => !s.isTied && !s.awaitsRun);
  return useMemo(() => {
    const run = isOffered ? otherRun() : undefined;
    return run !== undefined && !(run.isFinished && isPractice(lab));
  }, [lab, isOffered]);
}

export function SavedRun() {
  return (
    <div className="guide-earlier" role="note">
      <p>{t`Your earlier work in this lab is saved. If you go on here, it stays in My runs.`}</p>
      <button type="button" onClick={openSavedRun}>{t`Continue where you left off`}</button>
    </div>
  );
}

function FurthestStep() {
  const reached = useLab((s) => s.reached);
  const isUsed = useLab((s) => s.isTied && currentMode() !== 'real');
  const earlier = useLab((s) => s.earlier);
  const step = useLab((s) => s.lab.steps[earlier]);
  const isWaiting = useLab(isBusy);
  if (earlier === 0 || !step) return null;
  const number = earlier + 1;
  const first = reached + 1;
  return (
    <div className="guide-earlier">
      <p>
        {t`Last time you reached step ${number}, “${labText(step.title)}”.`}{' '}
        {reached > 0 || isUsed ? t`This run hasn’t reached that step yet.` : resultsNote(earlier)}
      </p>
      <button type="button" onClick={() => void resume(earlier)}>
        {first === earlier ? t`Replay step ${first}` : t`Replay steps ${first} to ${earlier}`}
      </button>{' '}
      <button type="button" disabled={isWaiting} onClick={() => showStep(earlier)}>
        {currentMode() === 'real' ? t`Jump ahead` : t`Jump ahead anyway`}
      </button>{' '}
      <button type="button" onClick={forgetEarlier}>{t`Stay here`}</button>
    </div>
  );
}

function resultsNote(last: number): string {
  if (currentMode() === 'real')
    return last === 1
      ? t`If your cluster still has the results of step 1, jump ahead.`
      : t`If your cluster still has the results of steps 1 to ${last}, jump ahead.`;
  return last === 1
    ? t`This is a new cluster, so the results of step 1 are missing.`
    : t`This is a new cluster, so the results of steps 1 to ${last} are missing.`;
}

/** The learner got through these steps on the earlier visit, so they count as done. */
function resume(step: number): Promise<void> {
  creditStepsBefore(step);
  return catchUpTo(step);
}
