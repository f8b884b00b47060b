/** The class grid in real mode, for one of the labs that students have open. */
import { labText, openQuestionIn } from '../../../labs/index.ts';
import { useEffect, useMemo, useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import type { ClassCluster } from '../../../host/index.ts';
import type { Lab } from '../../../labs/index.ts';
import { LAB_INDEX } from '../../../labs/built-in/catalog-index.ts';
import {
  columnsOf,
  isGradable,
  NO_CELL,
  type LabReports,
  type Row,
} from '../../../labs/class/index.ts';
import '../class.css';
import { ClassGrid, type Selected } from '../grid/ClassGrid.tsx';
import { CommonErrors, StudentPanel } from '../grid/StudentPanel.tsx';
import { studentCount } from '../grid/words.ts';
import { ClusterRow, nameOf } from './ClusterRow.tsx';

interface Props {
  readonly clusters: readonly ClassCluster[];
  readonly reports: LabReports;
  /** Reloads the clusters and the reports. */
  readonly done: () => Promise<unknown>;
}

export function LabProgress({ clusters, reports, done }: Props) {
  const [chosen, setChosen] = useState<string>();
  const labs = LAB_INDEX.map(({ id, title }) => ({
    id,
    title,
    students: clusters.filter((cluster) => reports[cluster.id]?.lab === id),
  })).filter(({ students }) => students.length > 0);
  const [fullest] = [...labs].sort((a, b) => b.students.length - a.students.length);
  const shown = labs.find(({ id }) => id === chosen) ?? fullest;
  // The grid stays on its lab when another lab gets more students.
  if (shown && shown.id !== chosen) setChosen(shown.id);
  const placed = labs.flatMap(({ students }) => students);
  const others = clusters.filter((cluster) => !cluster.own && !placed.includes(cluster));
  if (!shown) return <p>{t`No student has started a built-in lab.`}</p>;
  return (
    <div className="classroom-progress">
      <div className="class-row">
        <select
          aria-label={t`Lab`}
          value={shown.id}
          onChange={({ target }) => setChosen(target.value)}
        >
          {labs.map(({ id, title, students }) => (
            <option key={id} value={id}>
              {labText(title)} ({studentCount(students.length)})
            </option>
          ))}
        </select>
        {others.length > 0 && (
          <span>{t`Not in a built-in lab: ${others.map(nameOf).join(', ')}`}</span>
        )}
      </div>
      <Sheet
        key={shown.id}
        labId={shown.id}
        clusters={shown.students}
        reports={reports}
        done={done}
      />
    </div>
  );
}

function Sheet({ labId, clusters, reports, done }: Props & { readonly labId: string }) {
  const [lab, setLab] = useState<Lab | Error>();
  const [selected, onSelect] = useState<Selected>();
  useEffect(() => {
    import('../../../labs/texts.ts').then(({ openLab }) => openLab(labId)).then(setLab, setLab);
  }, [labId]);
  const columns = useMemo(() => {
    if (!lab || lab instanceof Error) return [];
    // Outside an assignment, a written answer stays in the student's browser.
    const counted = lab.steps.flatMap((step, i) =>
      isGradable(step) && !openQuestionIn(step) ? i : [],
    );
    return columnsOf([{ lab, counted }]);
  }, [lab]);
  if (!lab) return <p>{t`Loading the lab…`}</p>;
  if (lab instanceof Error)
    return <p role="alert">{t`The lab couldn’t be loaded: ${translated(lab.message)}`}</p>;
  const rows = clusters
    .map((cluster): Row => {
      const { id, from } = cluster;
      const cells = columns.map(({ step }) => reports[id]?.cells[step] ?? NO_CELL);
      return { id, name: nameOf(cluster), cells, notes: [], isOnline: from !== '' };
    })
    .sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
  const row = rows.find(({ id }) => id === selected?.id);
  return (
    <div className="classroom-sheet">
      <ClassGrid columns={columns} rows={rows} selected={selected} onSelect={onSelect} />
      {row ? (
        <StudentPanel
          columns={columns}
          rows={rows}
          row={row}
          onSelect={onSelect}
          column={selected!.column}
        >
          <ul>
            <ClusterRow
              key={row.id}
              cluster={clusters.find(({ id }) => id === row.id)!}
              done={done}
            />
          </ul>
        </StudentPanel>
      ) : (
        <CommonErrors columns={columns} rows={rows} />
      )}
    </div>
  );
}
