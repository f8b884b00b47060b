/** The panel beside the class grid: one student's step, or else the most common errors. */
import { savedText } from '../../../model/why/saved.ts';
import { useGradeWords } from './grade-words.ts';
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t, translated } from '../../../i18n/index.ts';
import {
  commonErrors,
  errorKind,
  NO_CELL,
  numberedTitle,
  STATE_LABELS,
  type Column,
  type Row,
} from '../../../labs/class/index.ts';
import type { Selected } from './ClassGrid.tsx';
import { cellText, listed, studentCount, lookOf } from './words.ts';

interface Sheet {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

interface Props extends Sheet {
  readonly row: Row;
  readonly column: number;
  readonly onSelect: (selected: Selected | undefined) => void;
  /** A picture of the student's cluster. */
  readonly picture?: ReactNode;
  /** The student's answers in this step. */
  readonly answers?: ReactNode;
  /** The actions for this student. */
  readonly children: ReactNode;
}

const ERRORS_SHOWN = 5;

export function StudentPanel(props: Props) {
  const { columns, rows, row, column, onSelect, picture, answers, children } = props;
  const words = useGradeWords(columns);
  const cell = row.cells[column] ?? NO_CELL;
  const { error, failing } = cell;
  const look = lookOf(cell, row);
  const kindOf = (other: Row) => errorKind(other.cells[column]?.error?.message ?? '');
  const alike = error ? rows.filter((other) => other !== row && kindOf(other) === kindOf(row)) : [];
  const names = listed(alike.map(({ name }) => name));
  return (
    <aside className="class-panel" aria-label={t`Student`}>
      <header>
        <h2>
          <bdi translate="no">{row.name}</bdi>
        </h2>
        <button type="button" aria-label={t`Close`} onClick={() => onSelect(undefined)}>
          <X size={16} aria-hidden />
        </button>
      </header>
      <select
        aria-label={t`Step`}
        value={column}
        onChange={({ target }) => onSelect({ id: row.id, column: Number(target.value) })}
      >
        {columns.map((_, i) => (
          <option key={i} value={i}>
            {numberedTitle(columns, i, words)}
          </option>
        ))}
      </select>
      <p className="class-verdict" data-look={look}>
        {look === 'passed' && `${STATE_LABELS.passed} · `}
        {cellText(cell, look)}
        {alike.length > 0 && ' · ' + t`same error as ${names}`}
      </p>
      {picture}
      {error && (
        <pre className="class-error">
          # {error.command}
          {'\n'}
          <span>{error.message}</span>
        </pre>
      )}
      {cell.cause && (
        <section>
          <h3>{t`Cause`}</h3>
          <p>{savedText(cell.cause)}</p>
        </section>
      )}
      {failing !== undefined && (
        <section>
          <h3>
            {look === 'unconfirmed' ? t`The replay doesn’t confirm` : t`Why it doesn’t count`}
          </h3>
          <p>{words.failing(columns[column]!, failing, row)}</p>
        </section>
      )}
      {answers}
      {row.notes.map((note, i) => (
        <p key={i} className="class-verdict" data-look="unconfirmed">
          {translated(note)}
        </p>
      ))}
      {children}
    </aside>
  );
}

export function CommonErrors({ columns, rows }: Sheet) {
  const words = useGradeWords(columns);
  const errors = commonErrors(rows).slice(0, ERRORS_SHOWN);
  return (
    <section className="class-common">
      <h2>{t`Most common errors`}</h2>
      {errors.length === 0 && <p>{t`No command has failed.`}</p>}
      {errors.map(({ message, column, names }) => (
        <div key={`${column} ${message}`}>
          <h3>
            {studentCount(names.length)} · {columns[column] && words.title(columns[column])}
          </h3>
          <pre className="class-error">
            <span>{message}</span>
          </pre>
          <p>{listed(names)}</p>
        </div>
      ))}
    </section>
  );
}
