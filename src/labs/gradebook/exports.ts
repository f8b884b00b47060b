/**
 * The gradebook's own CSV files. An empty field is no grade.
 * Untranslated: scripts read these columns.
 */
import { writeCsv } from '../../lib/base/index.ts';
import { columnsOf, partsOf, tableOf } from '../class/index.ts';
import { answersIn } from './answer-words.ts';
import { sumOf } from './points.ts';
import type { BookPage } from './rows.ts';
import { counts } from './rulings.ts';
import type { Student } from './students.ts';
import { openStepsOf } from './written.ts';

/** New columns go last, because scripts may read the others by position. */
export function assignmentCsv({ assignment, rows, possible }: BookPage): string {
  const added = [
    [
      'Points',
      'Points possible',
      'LMS ID',
      'Name in file',
      'File',
      'Handed in',
      'Comment',
      'Answers',
    ],
    ...rows.map(({ points = '', uploader, upload: { file, submission }, correction, cells }) => [
      points,
      possible,
      uploader?.id ?? '',
      submission?.name ?? '',
      file,
      submission?.handedIn ?? '',
      correction?.comment ?? '',
      cells
        .flatMap((cell, i) =>
          answersIn(assignment, i, cell).map(
            ({ text, answer }) => `${i + 1}: ${text} (${counts(answer) ? 'right' : 'wrong'})`,
          ),
        )
        .join(' | '),
    ]),
  ];
  const columns = columnsOf(partsOf(assignment, ''));
  const open = openStepsOf(assignment).map(({ step }) => step);
  const written = [
    open.flatMap((step) =>
      ['answer', 'points', 'comment'].map(
        (field) => `${columns[step]!.lab}: ${columns[step]!.title} (${field})`,
      ),
    ),
    ...rows.map(({ cells, earned, correction }) =>
      open.flatMap((step) => [
        cells[step]!.written?.text ?? '',
        earned[step] ?? '',
        correction?.comments[step] ?? '',
      ]),
    ),
  ];
  return writeCsv(tableOf(columns, rows).map((line, i) => [...line, ...added[i]!, ...written[i]!]));
}

export function termTable(
  pages: readonly BookPage[],
  students: readonly Student[],
): (string | number)[][] {
  const possible = pages.map((page) => page.possible);
  return [
    ['Name', ...pages.map(({ assignment }) => assignment.title), 'Total'],
    ['Points possible', ...possible, sumOf(possible)],
    ...students.map(({ name, points, total }) =>
      [name, ...points, total].map((each) => each ?? ''),
    ),
  ];
}
