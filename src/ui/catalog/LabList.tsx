/** A list of labs as rows: the titles of a chapter, or search results with their details. */
import { form, inContext, localized, plural, t } from '../../i18n/index.ts';
import { labText } from '../../labs/index.ts';
import { Check } from 'lucide-react';
import { createElement } from 'react';
import { labCard, type LabCard } from '../../labs/built-in/catalog-index.ts';
import { realLimit, realVariation } from '../../labs/built-in/real-limits.ts';
import { currentMode } from '../state/cluster.ts';
import type { LabRecords } from '../lab-state/lab-records.ts';
import './lab-list.css';
import { LabLink } from './LabLink.tsx';
import { formatStep, statusOf } from '../guide/progress/next-lab.ts';
import { chosenLab } from '../guide/setup/open-lab.ts';
import { suggestedLab } from './suggested-lab.ts';
import { Thumbnail } from './thumbnail/Thumbnail.tsx';
import { topicIcon } from './thumbnail/topic-icons.ts';

interface Item {
  readonly lab: LabCard;
  /** The command that made the lab a search result. */
  readonly command?: string | undefined;
}

interface Props {
  readonly items: readonly Item[];
  readonly records: LabRecords;
  readonly isChapter?: boolean;
}

const KINDS = localized(() => ({
  lesson: '',
  challenge: t`Challenge`,
  project: t`Project`,
  review: t`Review quiz`,
  practice: '',
}));

export function LabList({ items, records, isChapter = false }: Props) {
  return (
    <ol className="lab-list">
      {items.map(({ lab, command }, i) => (
        <li key={lab.id} className="lab-card" data-status={statusOf(lab.id, records)}>
          {isChapter ? (
            <ChapterEntry lab={lab} above={items.slice(0, i)} records={records} />
          ) : (
            <SearchResult lab={lab} command={command} records={records} />
          )}
          <div className="lab-card-facts">
            {!isChapter && lab.kind !== 'lesson' && <b>{KINDS[lab.kind]}</b>}
            <Progress lab={lab} records={records} />
            <RealMark id={lab.id} />
          </div>
        </li>
      ))}
    </ol>
  );
}

interface LabProps extends Item {
  readonly records: LabRecords;
}

const missingLabs = (lab: LabCard, records: LabRecords) =>
  lab.requires.flatMap((id) => labCard(id) ?? []).filter(({ id }) => !records[id]?.isDone);

function ChapterEntry({ lab, above, records }: LabProps & { readonly above: readonly Item[] }) {
  const icon = records[lab.id]?.isDone ? Check : topicIcon(lab);
  // The order of the chapters already shows the prerequisites within a path. A chapter names any other once,
  // unless the catalog already leads with it.
  const isNamed = (id: string) =>
    id === suggestedLab(records, chosenLab())?.id ||
    above.some((item) => item.lab.requires.includes(id));
  const elsewhere = missingLabs(lab, records).filter(
    ({ id, path }) => path !== lab.path && !isNamed(id),
  );
  return (
    <>
      {createElement(icon, { className: 'lab-card-icon', size: 18, 'aria-hidden': true })}
      <div>
        <h3 title={labText(lab.summary)}>
          <LabLink id={lab.id}>{labText(lab.title)}</LabLink>
        </h3>
        <Prerequisites labs={elsewhere} />
      </div>
    </>
  );
}

function SearchResult({ lab, command, records }: LabProps) {
  return (
    <>
      <Thumbnail lab={lab} />
      <div>
        <h2>
          <LabLink id={lab.id}>{labText(lab.title)}</LabLink>
        </h2>
        <p>{labText(lab.summary)}</p>
        {command !== undefined && <code>{command}</code>}
        <Prerequisites labs={missingLabs(lab, records)} />
      </div>
    </>
  );
}

function Progress({ lab, records }: LabProps) {
  const record = records[lab.id];
  if (!record || statusOf(lab.id, records) === 'open') return <span>{t`${lab.minutes} min`}</span>;
  const { fewest } = record;
  const done =
    fewest === undefined
      ? inContext('status of a lab')`Done`
      : plural(fewest, form`Done in ${fewest} command`, form`Done in ${fewest} commands`);
  return <b className="lab-card-progress">{record.isDone ? done : formatStep(record)}</b>;
}

/** A label on the labs that real engines can't finish. The lab's first step says why. */
export function RealMark({ id }: { readonly id: string }) {
  const limit = currentMode() === 'real' && realLimit(id, realVariation(id));
  if (!limit) return null;
  return <b>{limit.where ? t`May need the simulator` : t`Simulator only`}</b>;
}

function Prerequisites({ labs }: { readonly labs: readonly LabCard[] }) {
  if (labs.length === 0) return null;
  return (
    <p className="lab-card-requires">
      {t`Requires`}{' '}
      {labs.map(({ id, title }) => (
        <LabLink key={id} id={id}>
          {labText(title)}
        </LabLink>
      ))}
    </p>
  );
}
