/** The heading over the author's text while the learner's run differs from the one that it describes. */
import { t } from '../../i18n';
import { keyOf } from '../../labs/guide';
import { lazyPart } from '../errors/lazy-part';
import { useLab } from '../lesson/lab-store';
import { useGuide } from './guide-store';

const Lasting = lazyPart(() => import('./adviser/Lasting').then((m) => m.Lasting));

export function WithLabCommand() {
  const isDifferent = useLab(({ progress }) => progress.isDifferent);
  const isFurthest = useLab(({ progress, reached }) => progress.step === reached);
  const { differences, said } = useGuide();
  const lasting = differences.filter((each) => said.includes(keyOf(each)));
  if (!isDifferent) return null;
  return (
    <div className="guide-lab-run">
      {lasting.length > 0 && isFurthest && <Lasting differences={lasting} />}
      <h2>{t`With the lab’s command`}</h2>
    </div>
  );
}
