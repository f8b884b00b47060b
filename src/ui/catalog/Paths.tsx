/** The catalog's entry points, one for each learning path, and the labs of the selected path. */
import { form, plural, t } from '../../i18n';
import { isIncident } from '../../labs';
import { LAB_PATHS, type LabPath } from '../../labs/built-in/catalog-index';
import { SERIES_PATH } from '../../labs/built-in/puzzle-labs';
import { hasManual } from '../kit/manual/links';
import { PuzzleList } from '../guide/puzzles/PuzzleList';
import { Tabs } from '../kit/controls/Tabs';
import type { LabRecords } from '../lesson/lab-records';
import { GoOnCall } from '../guide/incident/GoOnCall';
import { LabList } from './LabList';
import { Skills } from './Skills';
import { formatMinutes, statusOf } from '../guide/next-lab';

interface Props {
  readonly records: LabRecords;
  readonly selected: string;
  readonly onSelect: (path: string) => void;
}

export function Paths({ records, selected, onSelect }: Props) {
  const { title, labs } = LAB_PATHS.find(({ id }) => id === selected)!;
  const tabs = LAB_PATHS.map((path) => ({
    id: path.id,
    label: <EntryPoint path={path} records={records} />,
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
      <div role="tabpanel" aria-label={title}>
        {isIncident({ path: selected }) && (
          <GoOnCall
            title={t`Go on call`}
            note={t`Get a random incident. Names, nodes and causes vary.`}
          />
        )}
        <LabList items={labs.map((lab) => ({ lab }))} records={records} isPath />
        <Skills path={selected} records={records} />
        {selected === SERIES_PATH && hasManual() && (
          <PuzzleList records={records} target="_blank" />
        )}
      </div>
    </>
  );
}

function EntryPoint({ path, records }: { readonly path: LabPath; readonly records: LabRecords }) {
  const { title, summary, labs } = path;
  const count = labs.length;
  const done = labs.filter(({ id }) => records[id]?.isDone).length;
  return (
    <>
      <strong>{title}</strong> <span>{summary}</span>{' '}
      <small>
        {done > 0
          ? t`${done} of ${count} done`
          : plural(count, form`${count} lab`, form`${count} labs`)}{' '}
        · {formatMinutes(labs.reduce((sum, { minutes }) => sum + minutes, 0))}
      </small>
      <span className="catalog-meter" aria-hidden>
        {labs.map(({ id }) => (
          <i key={id} data-status={statusOf(id, records)} />
        ))}
      </span>
    </>
  );
}
