/** An offer to catch up when the lab's step is remembered but the cluster may be new. */
import { labText } from '../../../labs';
import { t } from '../../../i18n';
import { currentMode } from '../../state/cluster';
import { catchUpTo } from './catch-up';
import { forgetEarlier, showStep } from '../steps/lab-steps';
import { creditStepsBefore, isBusy, useLab } from '../../lab-state/lab-store';

export function Earlier() {
  const earlier = useLab((s) => s.earlier);
  const step = useLab((s) => s.lab.steps[earlier]);
  const isWaiting = useLab(isBusy);
  if (earlier === 0 || !step) return null;
  const number = earlier + 1;
  return (
    <div className="guide-earlier">
      <p>
        {t`Last time you reached step ${number}, “${labText(step.title)}”.`} {resultsNote(earlier)}
      </p>
      <button type="button" onClick={() => void resume(earlier)}>
        {earlier === 1 ? t`Replay step 1` : t`Replay steps 1 to ${earlier}`}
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
