/** The card that leads the catalog: one lab to continue or start, and a link to a practice task if one is due. */
import { ArrowRight } from 'lucide-react';
import { inContext, t } from '../../i18n/index.ts';
import { labText } from '../../labs/index.ts';
import { LAB_INDEX } from '../../labs/built-in/catalog-index.ts';
import { formatStep, statusOf } from '../guide/progress/next-lab.ts';
import { dueTasks } from '../guide/practice/choose.ts';
import { taskUrl } from '../guide/practice/links.ts';
import { taskTarget } from '../guide/practice/Offers.tsx';
import type { LabRecords } from '../lab-state/lab-records.ts';
import './continue.css';
import { LabLink } from './LabLink.tsx';
import { RealMark } from './LabList.tsx';
import { chosenLab } from '../guide/setup/open-lab.ts';
import { suggestedLab } from './suggested-lab.ts';
import { Thumbnail } from './thumbnail/Thumbnail.tsx';

export function Continue({ records }: { readonly records: LabRecords }) {
  const lab = suggestedLab(records, chosenLab());
  const isBegun = lab && statusOf(lab.id, records) === 'begun';
  const [due] = dueTasks(records);
  if (!lab && !due) return null;
  const isNewcomer = LAB_INDEX.every(({ id }) => statusOf(id, records) === 'open');
  const invitation = isNewcomer ? t`Start here` : inContext('the next lab')`Next`;
  return (
    <nav className="catalog-continue" aria-label={t`Suggested labs`}>
      {lab && (
        <LabLink id={lab.id}>
          <Thumbnail lab={lab} />
          <div>
            <small>{isBegun ? t`Continue where you left off` : invitation}</small>
            <h2>{labText(lab.title)}</h2>
            <p>{labText(lab.summary)}</p>
            <p className="catalog-continue-action">
              <strong>
                {isNewcomer ? t`Start` : t`Continue`} <ArrowRight size={16} aria-hidden />
              </strong>
              <span>{isBegun ? formatStep(records[lab.id]!) : t`${lab.minutes} min`}</span>
              <RealMark id={lab.id} />
            </p>
          </div>
        </LabLink>
      )}
      {due && (
        <p>
          <a href={taskUrl(due.id, records)} target={taskTarget()}>
            <span>{t`Due for practice`}</span> {labText(due.title)}
          </a>
        </p>
      )}
    </nav>
  );
}
