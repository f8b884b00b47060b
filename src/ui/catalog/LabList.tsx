/** A list of labs as cards: those of a learning path, or search results. */
import { form, inContext, localized, plural, t } from '../../i18n';
import { labText } from '../../labs';
import { Circle, CircleCheck, CircleDashed } from 'lucide-react';
import { labCard, type LabCard } from '../../labs/built-in/catalog-index';
import { realLimit, realVariation } from '../../labs/built-in/real-limits';
import { currentMode } from '../state/cluster';
import type { LabRecords } from '../lesson/lab-records';
import './lab-list.css';
import { LabLink } from './LabLink';
import { formatStep, statusOf } from '../guide/next-lab';
import { keywordsOf } from './search';
import { Thumbnail } from './thumbnail/Thumbnail';

interface Item {
  readonly lab: LabCard;
  /** The command that made the lab a search result. */
  readonly command?: string | undefined;
}

interface Props {
  readonly items: readonly Item[];
  readonly records: LabRecords;
  /** Numbers the labs, and points out the first one that isn't done. */
  readonly isPath?: boolean;
}

const KINDS = localized(() => ({
  lesson: '',
  challenge: t`Challenge`,
  project: t`Project`,
  review: t`Review quiz`,
  practice: '',
}));

export function LabList({ items, records, isPath = false }: Props) {
  const next = isPath ? items.findIndex(({ lab }) => !records[lab.id]?.isDone) : -1;
  return (
    <ol className="lab-list">
      {items.map(({ lab, command }, i) => (
        <li key={lab.id} className="lab-card" data-kind={lab.kind}>
          <Thumbnail lab={lab} />
          <div className="lab-card-head">
            <h2>
              {isPath && <span aria-hidden>{i + 1}</span>}
              <LabLink id={lab.id}>{labText(lab.title)}</LabLink>
            </h2>
            <p>{labText(lab.summary)}</p>
          </div>
          <p className="lab-card-keywords">
            {command !== undefined && <code>{command}</code>}
            {keywordsOf(lab).map((keyword) => (
              <span key={keyword}>{keyword} </span>
            ))}
          </p>
          <div className="lab-card-facts">
            {i === next && statusOf(lab.id, records) === 'open' && (
              <b data-tone="next">{i === 0 ? t`Start here` : inContext('the next lab')`Next`}</b>
            )}
            <Progress lab={lab} records={records} />
            {lab.kind !== 'lesson' && !(isPath && lab.kind === 'challenge') && (
              <b>{KINDS[lab.kind]}</b>
            )}
            <span>{t`${lab.minutes} min`}</span>
            {currentMode() === 'real' && <RealMark id={lab.id} />}
            <Prerequisites lab={lab} records={records} />
          </div>
        </li>
      ))}
    </ol>
  );
}

interface LabProps {
  readonly lab: LabCard;
  readonly records: LabRecords;
}

function Progress({ lab, records }: LabProps) {
  const record = records[lab.id];
  if (!record || statusOf(lab.id, records) === 'open') return null;
  const { fewest } = record;
  return record.isDone ? (
    <b data-tone="done">
      <CircleCheck size={14} aria-hidden />{' '}
      {fewest === undefined
        ? inContext('status of a lab')`Done`
        : plural(fewest, form`Done in ${fewest} command`, form`Done in ${fewest} commands`)}
    </b>
  ) : (
    <b data-tone="begun">
      <CircleDashed size={14} aria-hidden /> {formatStep(record)}
    </b>
  );
}

/** A label on the labs that real engines can't finish. The lab's first step says why. */
function RealMark({ id }: { readonly id: string }) {
  const limit = realLimit(id, realVariation(id));
  if (!limit) return null;
  return <b>{limit.where ? t`May need the simulator` : t`Simulator only`}</b>;
}

function Prerequisites({ lab, records }: LabProps) {
  const labs = lab.requires.flatMap((id) => labCard(id) ?? []);
  if (labs.length === 0) return null;
  return (
    <span className="lab-card-requires">
      {t`Requires`}{' '}
      {labs.map(({ id, title }) => (
        <LabLink key={id} id={id}>
          {records[id]?.isDone ? (
            <CircleCheck size={12} data-tone="done" role="img" aria-label={t`Done:`} />
          ) : (
            <Circle size={12} role="img" aria-label={t`Not done:`} />
          )}
          <span title={labText(title)}>{labText(title)}</span>
        </LabLink>
      ))}
    </span>
  );
}
