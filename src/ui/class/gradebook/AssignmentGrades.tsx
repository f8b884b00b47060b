/** The grades of one assignment, which are also the printed report. */
import { useGradeWords } from '../grid/grade-words.ts';
import { useDeferredValue, useMemo, useState } from 'react';
import { useLanguage } from '../../kit/language.ts';
import { dateLocale, english, inContext, t } from '../../../i18n/index.ts';
import { fileName, numberedTitle, type Column } from '../../../labs/class/index.ts';
import {
  assignmentCsv,
  MAX_POINTS,
  obstacleText,
  openStepsOf,
  questionsAt,
  stuckOn,
  stuckText,
  type BookPage,
} from '../../../labs/gradebook/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { download } from '../../kit/download.ts';
import { ClassGrid, type Selected } from '../grid/ClassGrid.tsx';
import { CommonErrors, StudentPanel } from '../grid/StudentPanel.tsx';
import { submissionCount } from '../grid/words.ts';
import { columnsFor } from '../teacher/teach-store.ts';
import { ClassAnswers, StudentAnswers } from './Answers.tsx';
import { book, refuse, removePage } from './book-store.ts';
import { BookWarning } from './BookWarning.tsx';
import { Button, Field, NoteList, PointsField } from './controls.tsx';
import { DropHint } from './DropHint.tsx';
import { ExportButton, useExport } from './exporting.tsx';
import { Questions } from './Questions.tsx';
import { replay, useReplays } from './replays.ts';
import { RowActions } from './RowActions.tsx';
import { StudentWritten, WrittenAnswers, WrittenButton } from './WrittenAnswers.tsx';

const TODAY = new Date();

interface Props {
  readonly page: BookPage;
  readonly selected: Selected | undefined;
  readonly onSelect: (selected: Selected | undefined) => void;
}

export function AssignmentGrades(props: Props) {
  const { page } = props;
  const { assignment } = page;
  const columns = useMemo(() => columnsFor(assignment), [assignment]);
  const [shown, onShow] = useState<number>();
  const open = openStepsOf(assignment).find(({ step }) => step === shown);
  if (open)
    return <WrittenAnswers key={shown} page={page} columns={columns} open={open} onShow={onShow} />;
  return <Sheet {...props} columns={columns} onShow={onShow} />;
}

interface SheetProps extends Props {
  readonly columns: readonly Column[];
  /** Shows the written answers of a step. */
  readonly onShow: (step: number | undefined) => void;
}

function Sheet({ page, columns, selected, onSelect, onShow }: SheetProps) {
  const { assignment, possible } = page;
  const { title } = assignment;
  const shownIn = useLanguage();
  const rows = useMemo(() => {
    const numbers = new Intl.NumberFormat(shownIn);
    return page.rows.map((row) => ({
      ...row,
      score: `${row.points === undefined ? '–' : numbers.format(row.points)}/${numbers.format(possible)}`,
    }));
  }, [page, possible, shownIn]);
  // Redrawing a large class after a change mustn't hold up the next key.
  const drawn = useDeferredValue(rows);
  const row = rows.find(({ id }) => id === selected?.id && selected.column < columns.length);
  return (
    <div className="teach-sheet">
      <section className="book-aside">
        <Header page={page} onShow={onShow} />
        <Questions pages={[page]} />
        {rows.length > 0 ? (
          <ClassGrid columns={columns} rows={drawn} selected={selected} onSelect={onSelect} />
        ) : (
          <DropHint>{t`Drop the submissions for “${title}” here, or a zip file of them. Each run is replayed in this browser, and nothing is uploaded.`}</DropHint>
        )}
        <div className="teach-findings">
          <Retry page={page} />
          <NoteList
            heading={t`Notes`}
            lines={rows.flatMap(({ name, notes }) => notes.map((note) => [name, note] as const))}
          />
        </div>
        {rows.length > 0 && <BookWarning />}
      </section>
      {row && selected && (
        <StudentPanel
          columns={columns}
          rows={rows}
          row={row}
          onSelect={onSelect}
          column={selected.column}
          answers={
            <StudentAnswers
              page={page}
              columns={columns}
              step={selected.column}
              cell={row.cells[selected.column]!}
            />
          }
        >
          <StudentWritten page={page} row={row} columns={columns} step={selected.column} />
          <RowActions
            key={`${row.id} ${selected.column}`}
            page={page}
            row={row}
            columns={columns}
            step={selected.column}
          />
        </StudentPanel>
      )}
      <div className="book-side">
        <Steps page={page} columns={columns} />
        {rows.some(({ result }) => result) && <CommonErrors columns={columns} rows={rows} />}
      </div>
    </div>
  );
}

function Header({ page, onShow }: Pick<SheetProps, 'page' | 'onShow'>) {
  const { assignment, rows } = page;
  const { title } = assignment;
  const { exporting, lacks } = useExport([page]);
  const exportCsv = exporting(() =>
    download(fileName([title], 'csv'), assignmentCsv(page), 'text/csv'),
  );
  const remove = async () => {
    const isConfirmed = await confirmLoss({
      question: t`Remove “${title}” from the gradebook?`,
      loss: t`This deletes its submissions and grades, with your corrections and comments.`,
      action: t`Delete the grades`,
    });
    if (isConfirmed) removePage(page);
  };
  return (
    <>
      <header className="class-row">
        <h1>{rows.length > 0 ? submissionCount(rows.length) : inContext('verb')`Grade`}</h1>
        <span>{book.termOf(assignment.id)}</span>
        <time className="teach-date">{TODAY.toLocaleDateString(dateLocale())}</time>
        <WrittenButton page={page} onShow={onShow} />
        {rows.length > 0 && <ExportButton onClick={exportCsv}>{t`Export CSV`}</ExportButton>}
        {rows.length > 0 && (
          <ExportButton onClick={exporting(() => print())}>{t`Print report`}</ExportButton>
        )}
        <Button onClick={remove}>{t`Remove assignment`}</Button>
      </header>
      {lacks}
    </>
  );
}

function Retry({ page: { assignment, rows, stepPoints } }: Pick<Props, 'page'>) {
  const isBusy = useReplays(({ total, overtime }) => total + overtime > 0);
  const pending = book.pending(assignment.id, true);
  const old = book.withoutAnswers(assignment.id);
  const lacksAnswers =
    old.size > 0 && stepPoints.some((_, i) => questionsAt(assignment, i).length > 0);
  if (isBusy || (pending.size === 0 && !lacksAnswers)) return null;
  const retry = async (checksums: ReadonlySet<string>, usesToday = false) => {
    if (!(await replay(assignment.id, checksums, usesToday)))
      refuse({
        file: assignment.title,
        cause: english`This browser lacks some submissions. Add their files again.`,
      });
  };
  return (
    <div className="class-row">
      {pending.size > 0 && <Button onClick={() => retry(pending)}>{t`Resume grading`}</Button>}
      {lacksAnswers && (
        <>
          <span>{t`An earlier release graded some submissions, and didn’t keep their answers.`}</span>
          <Button onClick={() => retry(old)}>{t`Grade them again`}</Button>
        </>
      )}
      {rows.some(({ result }) => result?.missingBuilds.length) && (
        <Button
          onClick={() => retry(pending, true)}
        >{t`Replay on today’s simulator (results may differ)`}</Button>
      )}
    </div>
  );
}

function Steps({
  page,
  columns,
}: {
  readonly page: BookPage;
  readonly columns: readonly Column[];
}) {
  const { assignment, stepPoints: points, rows } = page;
  const words = useGradeWords(columns);
  return (
    <section className="book-steps" aria-label={t`Steps and points`}>
      <h2>{t`Steps and points`}</h2>
      {columns.map((column, i) => {
        const step = stuckOn(rows, i);
        const obstacles = step.obstacles.map((each) =>
          each.kind === 'check'
            ? { ...each, text: words.failing(column, each.text, each.first) }
            : each,
        );
        const onSave = (own = 1) => book.changeSettings(assignment.id, { points: { [i]: own } });
        return (
          <div key={i}>
            <PointsField
              label={numberedTitle(columns, i, words)}
              value={points[i]}
              fallback={1}
              max={MAX_POINTS}
              onSave={onSave}
            />
            {rows.length > 0 && <p data-stuck={step.stuck > 0}>{stuckText(step)}</p>}
            {obstacles.map((obstacle, k) => (
              <details key={k}>
                <summary>{obstacleText(obstacle)}</summary>
                <bdi translate="no">{obstacle.names.join(', ')}</bdi>
              </details>
            ))}
            <ClassAnswers page={page} step={i} passage={(text) => words.passage(column, text)} />
          </div>
        );
      })}
      <Field
        label={t`Move to another term`}
        value={book.termOf(assignment.id)}
        onSave={(term) => book.changeSettings(assignment.id, { term })}
      />
    </section>
  );
}
