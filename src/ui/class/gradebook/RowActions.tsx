/** A teacher's actions on one row: opening the run, and correcting the points or the name. */
import { useState } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import type { Column } from '../../../labs/class/index.ts';
import { askAgain, comment, correct, removeRows, rename } from '../../../labs/gradebook/index.ts';
import type { BookPage, BookRow } from '../../../labs/gradebook/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { book } from './book-store.ts';
import { Button, Field, PointsField } from './controls.tsx';
import { openStudentRun } from './open-run.ts';

interface Props {
  readonly page: BookPage;
  readonly row: BookRow;
  readonly columns: readonly Column[];
  /** The selected column's index. */
  readonly step: number;
}

export function RowActions({ page, row, columns, step }: Props) {
  const [trouble, setTrouble] = useState('');
  const { assignment, stepPoints, possible } = page;
  const { error, at, state, run } = row.cells[step]!;
  const { name, result, correction, answers } = row;
  const open = (moment: number | undefined) =>
    openStudentRun(assignment, result!.id, columns[step]!, moment, run).catch(
      ({ message }: Error) => setTrouble(message),
    );
  const remove = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Remove this row of ${name}?`,
      loss: t`This deletes the row’s files and its grade from the gradebook.`,
      action: t`Remove row`,
    });
    if (isConfirmed) removeRows(book, assignment.id, [row]);
  };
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
        value={correction?.points[step] ?? undefined}
        fallback={row.earned[step]}
        max={stepPoints[step]!}
        onSave={(own) => correct(book, page, row, step, own)}
      />
      <PointsField
        label={t`Corrected total (0 to ${possible})`}
        value={correction?.total}
        fallback={row.points}
        max={possible}
        onSave={(total) => correct(book, page, row, undefined, total)}
      />
      <Field
        label={t`Comment for the student`}
        value={correction?.comment ?? ''}
        onSave={(text) => comment(book, page, row, text)}
      />
      <Field
        label={t`Name in the gradebook`}
        value={name}
        onSave={(text) => rename(book, row, text)}
      />
      <small translate="no">{row.upload.file}</small>
      {answers.length > 0 && (
        <Button onClick={() => askAgain(book, answers)}>{t`Ask again who handed this in`}</Button>
      )}
      <Button onClick={remove}>{t`Remove this row`}</Button>
    </>
  );
}
