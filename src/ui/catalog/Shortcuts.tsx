/** Shortcuts for a returning learner: the lab in progress, the next lab, and the due practice tasks. */
import { inContext, t } from '../../i18n';
import { labText } from '../../labs';
import { ArrowRight } from 'lucide-react';
import { LAB_INDEX } from '../../labs/built-in/catalog-index';
import type { LabRecords } from '../lesson/lab-records';
import { dueTasks } from '../guide/practice/choose';
import { taskUrl } from '../guide/practice/links';
import { taskTarget } from '../guide/practice/Offers';
import { LabLink } from './LabLink';
import { formatStep, leftLab, nextLab } from '../guide/next-lab';

export function Shortcuts({ records }: { readonly records: LabRecords }) {
  const left = leftLab(records);
  const next = LAB_INDEX.some(({ id }) => records[id]?.isDone) ? nextLab(records) : undefined;
  const due = dueTasks(records);
  if (!left && !next && due.length === 0) return null;
  const record = left && records[left.id];
  return (
    <nav className="catalog-shortcuts" aria-label={t`Suggested labs`}>
      {record && (
        <LabLink id={left.id}>
          <small>{t`Continue where you left off`}</small> <strong>{labText(left.title)}</strong>{' '}
          <span>{formatStep(record)}</span>
          <ArrowRight size={16} aria-hidden />
        </LabLink>
      )}
      {next && (
        <LabLink id={next.id}>
          <small>{inContext('the next lab')`Next`}</small> <strong>{labText(next.title)}</strong>
          <ArrowRight size={16} aria-hidden />
        </LabLink>
      )}
      {due[0] && (
        <a href={taskUrl(due[0].id, records)} target={taskTarget()}>
          <small>{t`Due for practice`}</small> <strong>{labText(due[0].title)}</strong>
          <ArrowRight size={16} aria-hidden />
        </a>
      )}
    </nav>
  );
}
