/** A notice in real mode that names the lab step that can't be done on real engines, and why. */
import { labText } from '../../../labs/index.ts';
import { t, translated } from '../../../i18n/index.ts';
import { realLimit } from '../../../labs/built-in/real-limits.ts';
import { changeMode } from '../../state/mode.ts';
import { useLab } from '../../lab-state/lab-store.ts';

export function RealLimit() {
  const { lab, progress, isForeign } = useLab();
  const { step } = progress;
  const limit = isForeign ? undefined : realLimit(lab.id, lab.variation?.number);
  const at = lab.steps.findIndex(({ id }) => id === limit?.step);
  if (!limit || at < 0 || (step > 0 && step < at)) return null;
  const number = at + 1;
  const { title } = lab.steps[at]!;
  const condition = limit.where && translated(limit.where);
  const reason = translated(limit.why);
  return (
    <div className="guide-earlier" role="note">
      <p>
        {condition
          ? t`On real engines, step ${number} (“${labText(title)}”) cannot be done ${condition}: ${reason}.`
          : t`On real engines, step ${number} (“${labText(title)}”) cannot be done: ${reason}.`}{' '}
        {t`Later steps may build on it.`}
      </p>
      <button
        type="button"
        onClick={() => changeMode('simulated')}
      >{t`Switch to the simulator`}</button>
    </div>
  );
}
