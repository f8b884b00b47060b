/**
 * The grade sheets of Moodle and Canvas. Their columns follow the importers: Moodle's
 * mod/assign/feedback/offline/importgradeslib.php and grade/import/csv/classes/load_data.php, and Canvas's
 * lib/gradebook_importer.rb.
 */
import { english } from '../../i18n/index.ts';
import { plainName } from '../class/index.ts';
import { readTable, type Table } from './csv-table.ts';
import { MOODLE, MOODLE_ACTIVITY, MOODLE_FEEDBACK, MOODLE_POINTS } from './moodle-headings.ts';

export { SHEET_MAX_BYTES } from './csv-table.ts';

export interface SheetStudent {
  readonly name: string;
  /** The ID that the paths of uploads have too. Moodle's gradebook export has none. */
  readonly id: string | undefined;
  readonly group?: string | undefined;
}

export interface LmsSheet extends Table {
  /** A worksheet belongs to one Moodle assignment. The other two cover a course. */
  readonly kind: 'worksheet' | 'moodle' | 'canvas';
  /** For each line, its student, if it has one. */
  readonly students: readonly (SheetStudent | undefined)[];
  readonly nameColumns: readonly number[];
  /** The columns that can take grades, with the titles of their assignments. */
  readonly targets: readonly {
    readonly column: number;
    readonly title: string;
    readonly commentColumn?: number | undefined;
  }[];
  /** Whether a worksheet's assignment is handed in by groups. */
  readonly hasGroups?: boolean;
  /** A worksheet's column of maximum grades. */
  readonly maxColumn?: number;
  /** Canvas's lines that describe the columns, and the one among them that has the maximum grades. */
  readonly ownLines?: readonly number[];
  readonly maxLine?: number;
}

const CANVAS_START =
  /^(Student|LastName,FirstName),ID,(SIS Login ID,|SIS User ID,SIS Login ID,(Integration ID,)?(Root Account,)?)?Section(,|$)/;

const find = (header: readonly string[], pattern: RegExp) =>
  header.flatMap((heading, i) => (pattern.test(plainName(heading)) ? i : []));

function only(header: readonly string[], pattern: RegExp): number | undefined {
  const [column, other] = find(header, pattern);
  if (other !== undefined)
    throw new Error(english`The sheet has more than one “${header[other]}” column.`);
  return column;
}

function readerOf(header: readonly string[]) {
  const has = (...patterns: RegExp[]) =>
    patterns.every((pattern) => find(header, pattern).length > 0);
  if (has(/^(student|lastname)$/, /^id$/)) return readCanvas;
  if (has(MOODLE.firstName, MOODLE.lastName, MOODLE.user)) return readMoodleExport;
  return has(MOODLE.participant, MOODLE.grade) ? readWorksheet : undefined;
}

/** Throws an error for the teacher if the file isn't a sheet that the LMS would take back. */
export function readLmsSheet(bytes: Uint8Array): LmsSheet {
  const table = readTable(bytes, (cells) => readerOf(cells) !== undefined);
  if (!table)
    throw new Error(
      english`No row has the headings of a grade sheet: “Student” and “ID” (Canvas), “Identifier” and “Grade” (Moodle’s worksheet), or “First name”, “Last name” and “Email address” (Moodle’s export). Moodle’s may also be in Spanish, Portuguese, Simplified Chinese, German or French. Don’t rename them: switch Moodle to one of these languages, and download the sheet again.`,
    );
  const sheet = readerOf(table.header)!(table);
  if (!sheet.students.some(Boolean))
    throw new Error(english`No row of the sheet has a student’s ID.`);
  return sheet;
}

const nameIn = (cells: readonly string[], columns: readonly number[]) =>
  columns.map((i) => cells[i]!.trim()).join(' ');

function readWorksheet(table: Table): LmsSheet {
  const { header, lines } = table;
  const participant = only(header, MOODLE.participant)!;
  const maxColumn = only(header, MOODLE.maximum);
  if (maxColumn === undefined)
    throw new Error(
      english`The worksheet has no “Maximum grade” column. In Moodle, set the grade type to “Point”.`,
    );
  if (find(header, MOODLE.modified).length === 0)
    throw new Error(
      english`Moodle needs the “Last modified (grade)” column. Download the worksheet again.`,
    );
  // With anonymous submissions, the worksheet has no names.
  const nameColumns = [only(header, MOODLE.fullName) ?? participant];
  const groupColumn = only(header, MOODLE.group);
  const students = lines.map(({ cells }) => {
    const group = groupColumn === undefined ? undefined : cells[groupColumn];
    const [, id] = /^[\p{L}/*:·]+\s*(\d+)$/u.exec(cells[participant]!.trim()) ?? [];
    return id === undefined ? undefined : { id, group, name: nameIn(cells, nameColumns) || id };
  });
  const commentColumn = only(header, MOODLE.comments);
  const targets = [{ column: only(header, MOODLE.grade)!, title: '', commentColumn }];
  const hasGroups = groupColumn !== undefined;
  return { ...table, kind: 'worksheet', students, nameColumns, targets, maxColumn, hasGroups };
}

function readMoodleExport(table: Table): LmsSheet {
  const { header, lines } = table;
  const nameColumns = [only(header, MOODLE.firstName)!, only(header, MOODLE.lastName)!];
  const users = find(header, MOODLE.user);
  const students = lines.map(({ cells }) => {
    const isFilled = (i: number) => cells[i]!.trim() !== '' && cells[i] !== header[i];
    // One row without a user makes Moodle cancel the whole import.
    const isUser = users.some(isFilled) && nameColumns.every(isFilled);
    return isUser ? { id: undefined, name: nameIn(cells, nameColumns) } : undefined;
  });
  const targets = header.flatMap((heading, column) => {
    const [, item] = MOODLE_POINTS.exec(heading) ?? [];
    if (item === undefined) return [];
    const comments = header.findIndex((other) => MOODLE_FEEDBACK.exec(other)?.[1] === item);
    const commentColumn = comments < 0 ? undefined : comments;
    return { column, title: item.replace(MOODLE_ACTIVITY, ''), commentColumn };
  });
  return { ...table, kind: 'moodle', students, nameColumns, targets };
}

function readCanvas(table: Table): LmsSheet {
  const { header, lines } = table;
  if (!CANVAS_START.test(header.join(',')))
    throw new Error(
      english`Canvas needs the columns from “Student” to “Section” as it exported them. Export the sheet again.`,
    );
  const nameColumns = header[0] === 'Student' ? [0] : [1, 0];
  const students = lines.map(({ cells }) => {
    const [, id] = /^(\d+)(?:[.,]00?)?$/.exec(cells[nameColumns.length]!.trim()) ?? [];
    const isStudent = id !== undefined && cells[header.indexOf('Section')]!.trim() !== '';
    return isStudent ? { id, name: nameIn(cells, nameColumns) || id } : undefined;
  });
  const maxLine = lines.findIndex(({ cells }) => plainName(cells[0]!).includes('points possible'));
  const isPosting = (cell: string) => /^(muted|manual posting.*)?$/i.test(cell.trim());
  const ownLines = lines.flatMap(({ cells }, i) =>
    i === maxLine || cells.every(isPosting) ? i : [],
  );
  const targets = header.flatMap((heading, column) => {
    const isTotal = /(Current|Final|Override) (Score|Points|Grade)/.test(heading);
    const [, title] = /^(.*) \(\d+\)$/.exec(heading) ?? [];
    // A new assignment has no ID yet. Columns of notes have no maximum.
    const isAssignment = title !== undefined || /\d/.test(lines[maxLine]?.cells[column] ?? '');
    return isAssignment && !isTotal && column > header.indexOf('Section')
      ? { column, title: title ?? heading }
      : [];
  });
  return { ...table, kind: 'canvas', students, nameColumns, targets, ownLines, maxLine };
}
