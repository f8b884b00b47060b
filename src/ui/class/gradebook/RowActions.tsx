/** A teacher's actions on one row: opening the run, and correcting the points or the name. */
import { useState } from 'react';
import { t, translated } from '../../../i18n';
import type { Column } from '../../../labs/class';
import type { BookPage, BookRow } from '../../../labs/gradebook';
import { book, removeRows } from './book-store';
import { Button, Field, PointsField } from './controls';
import { openStudentRun } from './open-run';

interface Props {
  readonly page: BookPage;
  readonly row: BookRow;
  readonly columns: readonly Column[];
  /** The selected column's index. */
  readonly step: number;
}

export function RowActions({
  page: { assignment, stepPoints, possible },
  row,
  columns,
  step,
}: Props) {
  const [trouble, setTrouble] = useState('');
  const { error, at, state } = row.cells[step]!;
  const { id, name, person, result } = row;
  const points = stepPoints.map((_, i) => row.correction?.points[i] ?? null);
  const correction = {
    kind: 'correction',
    of: assignment.id,
    id,
    points,
    total: row.correction?.total,
    outOf: stepPoints,
    comment: row.correction?.comment ?? '',
  } as const;
  const open = (moment: number | undefined) =>
    openStudentRun(assignment, result!.id, columns[step]!, moment).catch(({ message }: Error) =>
      setTrouble(message),
    );
  const remove = () =>
    confirm(t`Remove this row of ${name}, with its files?`) && removeRows(assignment.id, [row]);
  return (
    <>
      {error && (
        <Button
          isPrimary
          onClick={() => open(error.at)}
        >{t`Open this run at the first error`}</Button>
      )}
      {result && state !== 'none' && (
        <Button onClick={() => open(at)}>{t`Open this run at the step’s end`}</Button>
      )}
      {trouble !== '' && <p role="alert">{translated(trouble)}</p>}
      <PointsField
        label={t`Corrected points for this step (0 to ${stepPoints[step]})`}
        value={points[step] ?? undefined}
        fallback={row.earned[step]}
        max={stepPoints[step]!}
        onSave={(own) => book.put({ ...correction, points: points.with(step, own ?? null) })}
      />
      <PointsField
        label={t`Corrected total (0 to ${possible})`}
        value={correction.total}
        fallback={row.points}
        max={possible}
        onSave={(total) => book.put({ ...correction, total })}
      />
      <Field
        label={t`Comment for the student`}
        value={correction.comment}
        onSave={(comment) => book.put({ ...correction, comment })}
      />
      <Field
        label={t`Name in the gradebook`}
        value={name}
        onSave={(text) => book.put({ kind: 'name', of: '', id: person, name: text })}
      />
      <small translate="no">{row.upload.file}</small>
      <Button onClick={remove}>{t`Remove this row`}</Button>
    </>
  );
}
