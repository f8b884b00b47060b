/** The note that a lab isn't one of Drydock's own. */
import { t } from '../../../i18n';
import { DRAFT, FIRST, isAssigned, useLab } from '../../lab-state/lab-store';
import { openLab } from './open-lab';

export function ForeignNote() {
  const { id, source } = useLab((s) => s.lab);
  const isInAssignment = useLab(isAssigned);
  if (isInAssignment) return null;
  if (id === DRAFT) return <p className="guide-foreign">{t`Preview of your lab.`}</p>;
  return (
    <p className="guide-foreign">
      {source === undefined
        ? t`External lab, shown without images or links to other sites.`
        : t`External lesson.`}{' '}
      <button type="button" onClick={() => void openLab(FIRST)}>{t`Leave this lab`}</button>
    </p>
  );
}
