/** The note that a lab isn't one of Drydock's own. */
import { t } from '../../../i18n/index.ts';
import { DRAFT, FIRST, isAssigned, LINKED, urlOption, useLab } from '../../lab-state/lab-store.ts';
import { usePage, writeLab } from '../../state/page-store.ts';
import { openLab } from './open-lab.ts';

export function ForeignNote() {
  const { id, source } = useLab((s) => s.lab);
  const isInAssignment = useLab(isAssigned);
  const isWriting = usePage((s) => s.workshopOpen);
  if (isInAssignment) return null;
  if (id === DRAFT || (id === LINKED && urlOption('from') === 'editor'))
    return (
      <p className="guide-foreign">
        {id === DRAFT ? t`Preview of your lab.` : t`You’re trying your lab.`}{' '}
        {!isWriting && <button type="button" onClick={writeLab}>{t`Back to the editor`}</button>}
      </p>
    );
  return (
    <p className="guide-foreign">
      {source === undefined
        ? t`External lab, shown without images or links to other sites.`
        : t`External lesson.`}{' '}
      <button type="button" onClick={() => void openLab(FIRST)}>{t`Leave this lab`}</button>
    </p>
  );
}
