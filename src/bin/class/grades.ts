/** `drydock grades`: prints a gradebook, and writes grade sheets and feedback pages from it. */
import { createReadStream, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { replaceFileSync } from '../../host/node/write-file.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { writeCsv } from '../../lib/base/index.ts';
import { print, printError } from '../labs/print.ts';
import { lackLines, oneLine, readBook } from './book-on-disk.ts';
import { causeOf, checkOutput, runCommand, UsageError } from './command.ts';

const USAGE = `Usage:  drydock grades [OPTIONS] GRADEBOOK

Print every student's points. GRADEBOOK is a file from 'drydock grade --book',
or from the teacher's page. The exit code is 1 if a submission has no place in
the sheet, or awaits your decision after a change of name.

Options:
      --csv FILE               Also write the points to FILE
      --feedback FOLDER        Write a feedback page for each student
      --sheet FILE             Fill in this Moodle or Canvas grade sheet
      --out FILE               Where to write the filled-in sheet
      --column TITLE=HEADING   Fill in only this assignment, in this column
                               (repeatable; default: all, matched by title)
      --max [TITLE=]GRADE      The maximum grade of a column for which the
                               sheet gives none (repeatable; without TITLE: of
                               all such columns)
      --term NAME              The term (default: that of the latest assignment)`;

const FEEDBACK_START = '<!doctype html><html lang=';
const TEXT = { type: 'string' } as const;
const UNPLACED = new Set<gradebook.Finding['kind']>(['not-in-sheet', 'ambiguous', 'other-student']);
const ASK_FOR_MAXIMUM =
  'Nothing was written. Look up the maximum in your LMS, and give it as in --max 100, or --max TITLE=100 for one assignment.';
const quoted = (names: Iterable<string>) => [...names].map((name) => `"${name}"`).join(', ');
const printLines = (lines: readonly string[]) => print(lines.map(oneLine).join('\n'));

export const runGrades = (args: readonly string[]) =>
  runCommand(args, USAGE, async () => {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        csv: TEXT,
        feedback: TEXT,
        sheet: TEXT,
        out: TEXT,
        term: TEXT,
        column: { ...TEXT, multiple: true },
        max: { ...TEXT, multiple: true },
      },
    });
    const { csv, feedback, sheet, out, column, max } = values;
    if (positionals.length !== 1) throw new UsageError('expected one GRADEBOOK');
    if ((sheet ?? out ?? column ?? max) !== undefined && !(sheet && out))
      throw new UsageError('filling in a sheet needs both --sheet and --out');
    checkOutput(csv, [...positionals, sheet, out]);
    checkOutput(out, positionals);
    const book = readBook(positionals[0]!);
    const term = values.term ?? book.termOf(book.latest?.id);
    const pages = gradebook.pagesOf(book, term);
    if (!book.latest) throw new Error('The gradebook is empty.');
    if (pages.length === 0) {
      const terms = new Set(book.assignments().map(({ id }) => book.termOf(id)));
      throw new Error(`The gradebook has only these terms: ${quoted(terms)}.`);
    }
    const students = gradebook.studentsOf(book, pages);
    const table = gradebook.termTable(pages, students);
    if (sheet && out) await fill(pages, sheet, out, column, max);
    else printLines(aligned(table));
    const omitted = gradebook.omittedFrom(book, term).map(gradebook.findingText);
    if (omitted.length > 0)
      printLines([
        '',
        ...omitted,
        "Show another term with --term, or move an assignment with 'drydock grade --term'.",
      ]);
    const lacks = lackLines(gradebook.lacksIn(book, pages)).map((line) => `  ${oneLine(line)}`);
    if (lacks.length > 0) printError(['No total:', ...lacks].join('\n'));
    if (pages.some(({ rows }) => rows.some(({ otherAuthor }) => otherAuthor))) process.exitCode = 1;
    if (csv !== undefined) replaceFileSync(csv, writeCsv(table));
    if (feedback !== undefined) writeFeedback(feedback, gradebook.feedbackPages(pages, students));
  });

/** Drydock chooses these names, so it replaces only its own pages. */
function writeFeedback(folder: string, pages: ReadonlyMap<string, string>): void {
  for (const file of [...pages.keys()].map((name) => join(folder, name)))
    if (existsSync(file) && !readFileSync(file, 'utf8').startsWith(FEEDBACK_START))
      throw new Error(
        `${file} isn't a page that Drydock wrote. Move it, or choose another folder.`,
      );
  mkdirSync(folder, { recursive: true });
  for (const [name, html] of pages) replaceFileSync(join(folder, name), html);
}

function aligned(table: readonly (readonly (string | number)[])[]): string[] {
  const texts = table.map((line) => line.map((cell) => String(cell) || '-'));
  const widths = texts[0]!.map((_, i) => Math.max(...texts.map((line) => line[i]!.length)));
  return texts.map((line) =>
    line
      .map((text, i) => text.padEnd(widths[i]!))
      .join('  ')
      .trimEnd(),
  );
}

async function fill(
  pages: readonly gradebook.BookPage[],
  path: string,
  out: string,
  choices: readonly string[] | undefined,
  given: readonly string[] = [],
): Promise<void> {
  const sheet = await buffer(createReadStream(path, { end: gradebook.SHEET_MAX_BYTES }))
    .then(gradebook.readLmsSheet)
    .catch((error: unknown) => Promise.reject(new Error(`${path}: ${causeOf(error)}`)));
  const placement = choices ? chosen(sheet, pages, choices) : gradebook.placementIn(sheet, pages);
  if (placement.size === 0)
    throw new Error(
      'No assignment clearly belongs to this sheet. Name one with --column TITLE=HEADING.',
    );
  const lacking = pages.filter(({ assignment: { id } }) => {
    const place = placement.get(id);
    return place !== undefined && gradebook.lacksMaximum(sheet, place);
  });
  const maximums = maximumsOf(lacking, given);
  const { text, count, findings } = gradebook.fillSheet(sheet, pages, placement, maximums);
  const unknown = findings.filter(({ kind }) => kind === 'no-maximum').map(gradebook.findingText);
  if (unknown.length > 0) throw new Error([...unknown.map(oneLine), ASK_FOR_MAXIMUM].join('\n'));
  replaceFileSync(out, text);
  const places = pages.map(({ assignment: { id, title } }) => {
    const place = placement.get(id);
    if (place === undefined) return `${title} isn't filled in.`;
    const scale = maximums.has(id) ? `, scaled to ${maximums.get(id)}` : '';
    return place === 'new'
      ? `${title} gets a new column${scale}.`
      : `${title} goes in "${sheet.header[place]}"${scale}.`;
  });
  const others = findings.filter(({ kind }) => kind !== 'unplaced');
  printLines([...places, ...others.map(gradebook.findingText), `Grades filled in: ${count}`]);
  if (sheet.kind === 'worksheet' && count > 0) printLines([gradebook.worksheetAdvice()]);
  if (findings.some(({ kind }) => UNPLACED.has(kind))) process.exitCode = 1;
}

/** Reads `--max` for the assignments whose columns lack a maximum. A value with a title overrides one without. */
function maximumsOf(
  lacking: readonly gradebook.BookPage[],
  given: readonly string[],
): gradebook.Maximums {
  const titles = lacking.map(({ assignment }) => assignment.title);
  const byTitle = new Map<string | undefined, number>();
  for (const text of given) {
    const [, title, grade = ''] = /^(?:(.*)=)?(.*)$/s.exec(text)!;
    const max = gradebook.readMaximum(grade);
    if (max === undefined)
      throw new UsageError(
        `--max needs a number above 0 and up to ${gradebook.MAXIMUM_LIMIT}, with up to two decimals, not "${grade}"`,
      );
    if (titles.length === 0)
      throw new Error("--max doesn't apply, because the sheet has the maximum of every column.");
    if (title !== undefined && !titles.includes(title))
      throw new Error(`--max applies only to ${quoted(titles)}, not to "${title}".`);
    if (byTitle.has(title)) throw new UsageError('--max gives a maximum twice');
    byTitle.set(title, max);
  }
  return new Map(
    lacking.flatMap(({ assignment: { id, title } }) => {
      const max = byTitle.get(title) ?? byTitle.get(undefined);
      return max === undefined ? [] : [[id, max] as const];
    }),
  );
}

function chosen(
  sheet: gradebook.LmsSheet,
  pages: readonly gradebook.BookPage[],
  choices: readonly string[],
): gradebook.Placement {
  const pairs = pages.flatMap(({ assignment: { id, title } }) =>
    sheet.targets.map(({ column }) => ({ id, column, text: `${title}=${sheet.header[column]}` })),
  );
  const placed = choices.map((choice) => {
    const [pair, other] = pairs.filter(({ text }) => text === choice);
    if (pair && !other) return [pair.id, pair.column] as const;
    const titles = quoted(pages.map(({ assignment }) => assignment.title));
    const headings = quoted(sheet.targets.map(({ column }) => sheet.header[column]!));
    throw new Error(
      `"${choice}" must name exactly one of the titles (${titles}) and one of the headings (${headings}).`,
    );
  });
  const placement = new Map(placed);
  if (new Set(placement.values()).size < choices.length)
    throw new UsageError('--column names an assignment or a column twice');
  return placement;
}
