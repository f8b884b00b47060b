/** The table of students by assignments. */
import { strToU8, zipSync } from 'fflate';
import { useMemo } from 'react';
import { language, t } from '../../../i18n/index.ts';
import { assignedColumns, fileName } from '../../../labs/class/index.ts';
import {
  feedbackPages,
  pointsText,
  studentsOf,
  sumOf,
  termTable,
  type BookPage,
  type BookRow,
  type Student,
} from '../../../labs/gradebook/index.ts';
import { writeCsv } from '../../../lib/base/index.ts';
import { download } from '../../kit/download.ts';
import { FileButton } from '../FileButton.tsx';
import type { Selected } from '../grid/ClassGrid.tsx';
import { gradeWordsIn } from '../grid/grade-words.ts';
import { studentCount, submissionCount, focusOf } from '../grid/words.ts';
import { addFiles } from './add-files.ts';
import { book, showAssignment } from './book-store.ts';
import { BookWarning } from './BookWarning.tsx';
import { ExportButton, useExport } from './exporting.tsx';
import { Omitted } from './Omitted.tsx';
import { Questions } from './Questions.tsx';

interface Props {
  readonly pages: readonly BookPage[];
  readonly term: string;
  readonly onSelect: (selected: Selected | undefined) => void;
}

export function TermGrades({ pages, term, onSelect }: Props) {
  const students = useMemo(() => studentsOf(book, pages), [pages]);
  const { exporting, lacks } = useExport(pages);
  const exportCsv = () =>
    download(fileName([term, 'grades'], 'csv'), writeCsv(termTable(pages, students)), 'text/csv');
  const open = (page: number, row?: BookRow) => {
    onSelect(row && { id: row.id, column: focusOf(row) });
    showAssignment(pages[page]!.assignment.id);
  };
  return (
    <div className="teach-sheet">
      <section className="book-aside">
        <header className="class-row">
          <h1>{studentCount(students.length)}</h1>
          <span>{term}</span>
          <FileButton
            accept=".csv,.tsv,.txt"
            onFiles={addFiles}
          >{t`Fill in a Moodle or Canvas sheet`}</FileButton>
          <ExportButton
            onClick={exporting(() => saveFeedback(pages, students, term))}
          >{t`Download feedback`}</ExportButton>
          <ExportButton onClick={exporting(exportCsv)}>{t`Export CSV`}</ExportButton>
        </header>
        {lacks}
        <Questions pages={pages} />
        <div
          className="book-table"
          role="region"
          aria-label={t`Students by assignments`}
          tabIndex={0}
        >
          <table>
            <Headings pages={pages} onOpen={open} />
            <tbody>
              {students.map(({ id, name, rows, total }) => (
                <tr key={id}>
                  <th scope="row" translate="no">
                    {name}
                  </th>
                  {rows.map((own, i) => (
                    <td
                      key={i}
                      data-noted={own.some(({ notes }) => notes.length > 0)}
                      onClick={() => open(i, own[0])}
                    >
                      {gradeText(own)}
                    </td>
                  ))}
                  <td>{pointsText(total)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
        <p>{t`An asterisk marks a note, and an empty cell means no submission. Click a grade for details.`}</p>
        <Omitted term={term} />
        <BookWarning />
      </section>
    </div>
  );
}

async function saveFeedback(pages: Props['pages'], students: readonly Student[], term: string) {
  const columns = pages.flatMap(({ assignment }) => assignedColumns(assignment));
  const words = await gradeWordsIn(columns, language());
  const files = [...feedbackPages(pages, students, words)].map(
    ([name, html]) => [name, strToU8(html)] as const,
  );
  download(
    fileName([term, 'feedback'], 'zip'),
    zipSync(Object.fromEntries(files)),
    'application/zip',
  );
}

function gradeText(rows: readonly BookRow[]): string {
  if (rows.length > 1) return submissionCount(rows.length);
  if (!rows[0]) return '';
  return rows[0].points === undefined ? t`no grade` : pointsText(rows[0].points);
}

function Headings({
  pages,
  onOpen,
}: Pick<Props, 'pages'> & { readonly onOpen: (page: number) => void }) {
  const total = sumOf(pages.map(({ possible }) => possible));
  return (
    <thead>
      <tr>
        <th scope="col">{t`Student`}</th>
        {pages.map(({ assignment, possible }, i) => (
          <th key={assignment.id} scope="col">
            <button type="button" className="class-link" onClick={() => onOpen(i)}>
              {assignment.title}
            </button>
            <small>{t`out of ${possible}`}</small>
          </th>
        ))}
        <th scope="col">
          {t`Total`} <small>{t`out of ${total}`}</small>
        </th>
      </tr>
    </thead>
  );
}
