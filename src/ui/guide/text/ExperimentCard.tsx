/** A lab's experiment. It runs on a simulated cluster of its own, also in real mode. */
import { labText } from '../../../labs/index.ts';
import { SlidersHorizontal } from 'lucide-react';
import { t } from '../../../i18n/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { usePreparedWhatIf } from '../../views/what-if/use-prepared.ts';

interface Props {
  readonly lab: Lab;
  /** Whether it is a step of its own, which has a title. */
  readonly isStep?: boolean;
}

export function ExperimentCard({ lab, isStep }: Props) {
  usePreparedWhatIf(lab.experiment && lab);
  if (!lab.experiment) return null;
  const open = () => import('../../views/what-if/open.tsx').then((m) => m.openExperiment(lab));
  return (
    <section aria-label={t`Experiment`}>
      {!isStep && <h2>{t`Experiment`}</h2>}
      <div className="prose">
        <p>
          {labText(lab.experiment.ask)} {t`Drag the slider, and compare two simulated runs.`}
        </p>
      </div>
      <button type="button" className="guide-on" onClick={() => void open()}>
        <strong>{t`Run the experiment`}</strong>
        <SlidersHorizontal size={16} aria-hidden />
      </button>
    </section>
  );
}
