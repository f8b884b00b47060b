/** A tab for each learning path, and the chapters of the selected path. */
import { t } from '../../i18n/index.ts';
import { isIncident } from '../../labs/index.ts';
import { LAB_PATHS } from '../../labs/built-in/catalog-index.ts';
import { SERIES_PATH } from '../../labs/built-in/puzzle-labs.ts';
import { hasManual } from '../kit/manual/links.ts';
import { PuzzleList } from '../guide/puzzles/PuzzleList.tsx';
import { Tabs } from '../kit/controls/Tabs.tsx';
import type { LabRecords } from '../lab-state/lab-records.ts';
import { GoOnCall } from '../guide/incident/GoOnCall.tsx';
import { chaptersOf, type Chapter } from './chapters.ts';
import { LabList } from './LabList.tsx';
import { Skills } from './Skills.tsx';

interface Props {
  readonly records: LabRecords;
  readonly selected: string;
  readonly onSelect: (path: string) => void;
}

export function Paths({ records, selected, onSelect }: Props) {
  const path = LAB_PATHS.find(({ id }) => id === selected)!;
  const tabs = LAB_PATHS.map(({ id, title, summary }) => ({
    id,
    label: title,
    attributes: { title: summary },
  }));
  return (
    <>
      <Tabs
        className="catalog-paths"
        label={t`Learning paths`}
        tabs={tabs}
        selected={selected}
        onSelect={onSelect}
      />
      <div role="tabpanel" aria-label={path.title}>
        {isIncident({ path: selected }) && (
          <GoOnCall
            title={t`Go on call`}
            note={t`Get a random incident. Names, nodes and causes vary.`}
          />
        )}
        {chaptersOf(path).map((chapter) => (
          <ChapterSection key={chapter.title} {...chapter} records={records} />
        ))}
        <Skills path={selected} records={records} />
        {selected === SERIES_PATH && hasManual() && (
          <PuzzleList records={records} target="_blank" />
        )}
      </div>
    </>
  );
}

function ChapterSection({ title, labs, records }: Chapter & { readonly records: LabRecords }) {
  const count = labs.length;
  const done = labs.filter(({ id }) => records[id]?.isDone).length;
  return (
    <section className="catalog-chapter">
      <hgroup>
        <h2>{title}</h2>
        {done > 0 && <p>{t`${done} of ${count} done`}</p>}
      </hgroup>
      <LabList items={labs.map((lab) => ({ lab }))} records={records} isChapter />
    </section>
  );
}
