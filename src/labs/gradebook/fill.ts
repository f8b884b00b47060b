/** Filling in an LMS's grade sheet. A grade is written only where exactly one row and one submission match. */
import { inertText } from '../../lib/base/index.ts';
import { groupBy } from '../../model/index.ts';
import { plainName } from '../class/index.ts';
import { escapeHtml } from '../format/markdown-html.ts';
import type { Gradebook } from './book.ts';
import { writeTable } from './csv-table.ts';
import type { LmsSheet } from './lms-sheet.ts';
import { caveatOf, claiming, matchesIn } from './matching.ts';
import { rounded } from './points.ts';
import type { BookPage, BookRow } from './rows.ts';
import type { Finding } from './words.ts';
import { allComments } from './written.ts';

/** The column that gets each assignment's grades, by assignment ID. */
export type Placement = ReadonlyMap<string, number | 'new'>;

/** The maximum grades that the teacher gave for the assignments' columns, by assignment ID. */
export type Maximums = ReadonlyMap<string, number>;

/** Places assignments by title, or by the participants or groups of a worksheet. An unclear one isn't placed. */
export function placementIn(sheet: LmsSheet, pages: readonly BookPage[]): Placement {
  const graded = pages.filter(({ rows }) => rows.length > 0);
  if (sheet.kind === 'worksheet') {
    const claimOf = claiming(sheet);
    const isListed = (row: BookRow) => ['id', 'group'].includes(claimOf(row).by);
    const [page, other] =
      graded.length === 1 ? graded : graded.filter(({ rows }) => rows.some(isListed));
    return new Map(page && !other ? [[page.assignment.id, sheet.targets[0]!.column]] : []);
  }
  const placement = new Map<string, number | 'new'>();
  for (const [title, same] of groupBy(graded, ({ assignment }) => plainName(assignment.title))) {
    const targets = sheet.targets.filter((target) => plainName(target.title) === title);
    if (same.length === 1 && targets.length < 2)
      placement.set(same[0]!.assignment.id, targets[0]?.column ?? 'new');
  }
  return placement;
}

/** The assignments with submissions that a term's table, feedback and sheets leave out, for each other term. */
export function omittedFrom(book: Gradebook, term: string) {
  const shown = book.assignments(term);
  const others = book
    .assignments()
    .filter((each) => !shown.includes(each) && book.all('upload', each.id).length > 0);
  return [...groupBy(others, ({ id }) => book.termOf(id))].map(
    ([other, assignments]) => ({ kind: 'omitted', term: other, assignments }) as const,
  );
}

/** The sheet's own maximum for a cell. Zero counts as none, because nothing can be scaled to it. */
function maximumAt(sheet: LmsSheet, line: number, column: number): number | undefined {
  const { lines, maxColumn, maxLine = -1 } = sheet;
  const cell = lines[maxColumn === undefined ? maxLine : line]?.cells[maxColumn ?? column];
  return numberIn(cell ?? '') || undefined;
}

/** Only Canvas reads a new column's maximum from the sheet. Moodle applies its own default. */
const canSetMaximum = ({ maxLine = -1 }: LmsSheet) => maxLine >= 0;

/** Whether the teacher must give this column's maximum. */
export function lacksMaximum(sheet: LmsSheet, place: number | 'new'): boolean {
  if (place === 'new') return !canSetMaximum(sheet);
  return sheet.students.some((student, i) => student && !maximumAt(sheet, i, place));
}

export interface Filled {
  readonly text: string;
  readonly count: number;
  readonly findings: readonly Finding[];
}

export function fillSheet(
  sheet: LmsSheet,
  pages: readonly BookPage[],
  placement: Placement,
  maximums: Maximums = new Map(),
): Filled {
  const { kind, students, nameColumns, ownLines = [], maxLine = -1 } = sheet;
  const header = [...sheet.header];
  const lines = sheet.lines.map(({ cells }) =>
    cells.map((cell, i) => (nameColumns.includes(i) ? inertText(cell) : cell)),
  );
  const findings: Finding[] = sheet.guess ? [{ kind: 'legacy-encoding', ...sheet.guess }] : [];
  let count = 0;
  for (const page of pages) {
    const place = placement.get(page.assignment.id);
    if (place === undefined) {
      // A worksheet is for one assignment.
      if (page.rows.length > 0 && (kind !== 'worksheet' || placement.size === 0))
        findings.push({ kind: 'unplaced', title: page.assignment.title });
      continue;
    }
    const { title } = page.assignment;
    const isLacking = lacksMaximum(sheet, place);
    const max = isLacking ? maximums.get(page.assignment.id) : page.possible;
    if (max === undefined) {
      if (page.rows.length > 0) findings.push({ kind: 'no-maximum', title });
      continue;
    }
    if (place === 'new') {
      header.push(newHeading(header, title));
      if (isLacking) findings.push({ kind: 'new-column', title, max });
      // In a new grade item, Moodle takes only a dash for "no grade".
      for (const [i, line] of lines.entries())
        line.push(i === maxLine ? String(max) : kind === 'moodle' ? '-' : '');
    }
    const column = place === 'new' ? header.length - 1 : place;
    count += fillColumn(sheet, page, lines, { column, fallback: max }, findings);
  }
  const isKept = (i: number) => students[i] !== undefined || ownLines.includes(i);
  for (const [i, { row, cells }] of sheet.lines.entries())
    if (!isKept(i))
      findings.push({ kind: 'left-out', row, text: cells.join(' ').trim().slice(0, 40) });
  return { text: writeTable([header, ...lines.filter((_, i) => isKept(i))]), count, findings };
}

/** Canvas finds a column by its heading, and reads a final "(2)" as an assignment's ID. */
function newHeading(header: readonly string[], title: string): string {
  const plain = inertText(title).replace(/\((\d+)\)$/, '[$1]');
  let heading = plain;
  for (let n = 2; header.includes(heading); n++) heading = `${plain} [${n}]`;
  return heading;
}

/** Returns the number of grades that it wrote. `fallback` is the maximum where the sheet gives none. */
function fillColumn(
  sheet: LmsSheet,
  page: BookPage,
  lines: string[][],
  { column, fallback }: { readonly column: number; readonly fallback: number },
  findings: Finding[],
): number {
  const { possible } = page;
  const { title } = page.assignment;
  const { commentColumn } = sheet.targets.find((target) => target.column === column) ?? {};
  const matches = matchesIn(sheet, page, findings);
  if (
    commentColumn === undefined &&
    [...matches.values()].some(({ row }) => allComments(page.assignment, row))
  )
    findings.push({ kind: 'no-comment-column', title });
  if ([...matches.values()].some(({ by }) => by === 'group'))
    findings.push({ kind: 'by-group', title });
  let count = 0;
  for (const [i, match] of matches) {
    const { points, flags, outdated } = match.row;
    const said = allComments(page.assignment, match.row);
    const line = lines[i]!;
    const about = { title, name: sheet.students[i]!.name };
    if (commentColumn !== undefined && said !== '') {
      const comment = feedbackCell(said);
      if (!['', comment].includes(line[commentColumn]!.trim()))
        findings.push({ kind: 'replaced-comment', ...about });
      line[commentColumn] = comment;
    }
    const max = maximumAt(sheet, i, column) ?? fallback;
    const old = line[column]!.trim();
    if (points === undefined)
      findings.push({ kind: outdated.length > 0 ? 'changed' : 'no-grade', ...about });
    else if (/^ex$/i.test(old)) findings.push({ kind: 'excused', ...about });
    else {
      // Moodle skips a grade above the maximum. Both systems read a decimal point in every language.
      const grade = possible === 0 ? 0 : Math.min(max, rounded((points / possible) * max));
      line[column] = String(grade);
      count++;
      if (!/^-?$/.test(old) && numberIn(old) !== grade)
        findings.push({ kind: 'replaced', ...about, old, grade });
      if (flags.some(({ kind }) => kind === 'same-file' || kind === 'same-run'))
        findings.push({ kind: 'shared', ...about });
      const caveat = caveatOf(match, about.name);
      if (caveat) findings.push({ kind: caveat, ...about });
    }
  }
  return count;
}

/**
 * Moodle reads feedback as HTML, so tags and character references keep a spreadsheet from taking a comment for a
 * formula, and the student sees no apostrophe. A reference ends in a semicolon too, so a whole run is encoded.
 */
function feedbackCell(comment: string): string {
  if (inertText(comment) === comment && !/[<>&\n]/.test(comment)) return comment;
  const encoded = (signs: string) =>
    signs.replace(/[^\s;]/g, (sign) => `&#${sign.codePointAt(0)};`);
  const html = escapeHtml(comment).replace(/\r?\n/g, '<br>');
  return `<p>${html.replace(/[;\t\r\n][\s"=+\-@＝＋－＠]+/g, encoded)}</p>`;
}

/** Reads "7.5", "7,50" and "1,000.00". "1,000" could be one or a thousand, so it isn't read. */
function numberIn(cell: string): number | undefined {
  const text = cell.replace(/[\s'’]/g, '');
  if (/^[1-9]\d?[.,]\d{3}$/.test(text)) return undefined;
  const [, whole, fraction = '0'] =
    /^(\d+|\d{1,3}[.,]\d{3}(?=[.,]))(?:[.,](\d+))?$/.exec(text) ?? [];
  return whole === undefined ? undefined : Number(`${whole.replace(/\D/, '')}.${fraction}`);
}
