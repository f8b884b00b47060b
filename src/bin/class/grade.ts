/** `drydock grade`: replays submissions, and prints the grid of students by steps. */
import { readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { expandPatterns } from '../../backend/user-paths.ts';
import { installWorkers } from '../../host/node/worker-threads.ts';
import { replaceFileSync } from '../../host/node/write-file.ts';
import * as grading from '../../labs/class/index.ts';
import * as gradebook from '../../labs/gradebook/index.ts';
import { print, printError } from '../labs/print.ts';
import { lackLines, oneLine, openBook } from './book-on-disk.ts';
import { assignmentAt, causeOf, checkOutput, runCommand, UsageError } from './command.ts';
import { applyRuling, tallyLines } from './rulings.ts';

const USAGE = `Usage:  drydock grade [OPTIONS] ASSIGNMENT FILES...

Replay students' submissions and check every step again. ASSIGNMENT is a file
or a link. FILES are submissions, zip files or folders. The exit code is 1 if
a file was refused or handed in twice, or if a submission has no total. A file
that continues an earlier one replaces it.

Options:
      --book FILE       Keep the grades in this gradebook, and replay only what
                        it lacks. See 'drydock grades --help'
      --points LIST     Points for each step, such as 1,1,2.5 or '1;1;2,5'
                        (default 1 each)
      --accept-answer STEP=ANSWER
                        Count this answer as right for everyone (repeatable)
      --withdraw-answer STEP=ANSWER
                        Count this answer as wrong for everyone (repeatable)
      --accept-id ID    Also grade work on this copy of the assignment, such as
                        another term's (repeatable)
      --term NAME       The assignment's term in the gradebook
      --csv FILE        Also write the results to FILE
      --today           Use today's simulator for runs whose build is missing
      --limit SECONDS   Stop a lab's replay after this time, and leave its
                        remaining steps ungraded (default ${grading.REPLAY_LIMIT_SECONDS})`;

const MAX_WORKERS = 8;
const ERRORS_SHOWN = 5;
const MARKS: Readonly<Record<grading.Cell['state'], string>> = {
  passed: '+',
  assisted: 'g',
  failed: 'x',
  working: 'x',
  unconfirmed: '?',
  ungraded: '-',
  written: 'w',
  partial: 'p',
  none: '.',
};

const isUnfinished = ({ upload, points }: gradebook.BookRow) =>
  upload.submission && points === undefined;
const isDuplicate = ({ flags, asksAbout }: gradebook.BookRow) =>
  asksAbout !== undefined || flags.some(({ kind }) => kind === 'same-file' || kind === 'repeated');

export async function runGrade(args: readonly string[]): Promise<void> {
  let release: (() => void) | undefined;
  await runCommand(args, USAGE, async () => {
    const { values, positionals } = parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        book: { type: 'string' },
        points: { type: 'string' },
        'accept-answer': { type: 'string', multiple: true, default: [] },
        'withdraw-answer': { type: 'string', multiple: true, default: [] },
        'accept-id': { type: 'string', multiple: true, default: [] },
        term: { type: 'string' },
        csv: { type: 'string' },
        today: { type: 'boolean', default: false },
        limit: { type: 'string', default: String(grading.REPLAY_LIMIT_SECONDS) },
      },
    });
    const [where] = positionals;
    const paths = expandPatterns(positionals.slice(1));
    if (paths.length === 0) throw new UsageError('expected an ASSIGNMENT and at least one file');
    if (!/^[1-9]\d{0,4}$/.test(values.limit))
      throw new UsageError(`invalid limit "${values.limit}": expected a number of seconds`);
    const given = await assignmentAt(where!);
    if (values.term !== undefined && values.book === undefined)
      throw new UsageError('--term needs --book');
    checkOutput(values.csv, [values.book, where, ...paths]);
    const file = values.book === undefined ? undefined : await openBook(values.book);
    release = file?.release;
    const book = file?.book ?? new gradebook.Gradebook();
    const intake = new grading.Intake();
    for (const path of paths) await addPath(intake, path);
    const assignment = gradebook.assignmentForWork(book, given, intake.accepted);
    const of = assignment.id;
    if (values.points !== undefined)
      book.changeSettings(of, {
        points: pointsIn(values.points, book.pointsOf(assignment).length),
      });
    if (values.term !== undefined) book.changeSettings(of, { term: values.term.trim() });
    for (const id of values['accept-id']) gradebook.acceptCopy(book, of, id);
    const { accepted, refused, misfiled } = gradebook.fileUploads(book, intake, [assignment]);
    const pending = new Set([...book.pending(of, true), ...book.withoutAnswers(of)]);
    const due = accepted.filter(({ submission }) => pending.delete(submission.checksum));
    let done = 0;
    installWorkers();
    await gradebook.replayInto(book, of, due, {
      workers: Math.min(MAX_WORKERS, availableParallelism()),
      usesToday: values.today,
      limitSeconds: Number(values.limit),
      onResult(result) {
        if ('cause' in result) refused.push(result);
        printError(`Replayed ${++done} of ${due.length}`);
      },
    });
    const derive = () =>
      gradebook.pagesOf(book, book.termOf(of)).find((each) => each.assignment === assignment)!;
    for (const flag of values['accept-answer']) applyRuling(book, derive(), flag, true);
    for (const flag of values['withdraw-answer']) applyRuling(book, derive(), flag, false);
    const page = derive();
    const lacks = gradebook.lacksIn(book, [page]);
    print(report(page, refused, misfiled, lacks));
    if (values.csv !== undefined) replaceFileSync(values.csv, gradebook.assignmentCsv(page));
    const isOpen = (row: gradebook.BookRow) => isUnfinished(row) || isDuplicate(row);
    if (refused.length > 0 || page.rows.some(isOpen)) process.exitCode = 1;
  });
  release?.();
}

/** With semicolons between the numbers, a comma is a decimal point. */
function pointsIn(list: string, steps: number): number[] {
  const words = list.split(list.includes(';') || steps === 1 ? ';' : ',');
  const points = words.flatMap((each) => gradebook.readPoints(each, gradebook.MAX_POINTS) ?? []);
  if (words.length === steps && points.length === steps) return points;
  throw new UsageError(
    `invalid points "${list}": expected ${steps} numbers from 0 to ${gradebook.MAX_POINTS}`,
  );
}

async function addPath(intake: grading.Intake, path: string, isNamed = true): Promise<void> {
  try {
    const stats = statSync(path);
    if (stats.isFile()) {
      await intake.add({ name: path, size: stats.size, read: () => readFile(path) });
    } else if (stats.isDirectory() && isNamed) {
      const inside = readdirSync(path, { recursive: true, encoding: 'utf8' }).sort();
      for (const name of inside.filter((each) => !/(^|[\\/])(\.|__MACOSX)/.test(each)))
        await addPath(intake, join(path, name), false);
    } else if (!stats.isDirectory()) throw new Error('not a regular file');
  } catch (error) {
    intake.refused.push({ file: path, cause: causeOf(error) });
  }
}

function summaryOf(rows: readonly gradebook.BookRow[], refused: number): string {
  const graded = rows.filter(({ points }) => points !== undefined).length;
  const open = rows.filter(isUnfinished).length;
  return `${graded} graded, ${open > 0 ? `${open} without a total yet, ` : ''}${refused} refused`;
}

function notesOn(rows: readonly gradebook.BookRow[]): string[] {
  const notes = rows.flatMap((row) => row.notes.map((note) => `${row.name}: ${note}`));
  if (rows.some(({ result }) => result?.missingBuilds.length))
    notes.push("Use --today to replay such runs on today's simulator. The results may differ.");
  const unfinished = rows.filter(({ points }) => points === undefined);
  if (unfinished.some(({ cells }) => grading.scoreOf(cells) === undefined))
    notes.push('Steps marked - were not graded, so their row has no score.');
  if (unfinished.some(({ cells }) => cells.some(gradebook.awaitsPoints)))
    notes.push(
      "To give points for written answers, drop these files or the --book file on the teacher's page. --csv has their text.",
    );
  if (unfinished.some(({ result }) => result?.isOutOfTime))
    notes.push('Use a higher --limit to grade them.');
  return notes;
}

function report(
  page: gradebook.BookPage,
  refused: readonly grading.RefusedFile[],
  misfiled: readonly gradebook.Misfiled[],
  lacks: readonly gradebook.Lack[],
): string {
  const { assignment, rows } = page;
  const columns = grading.columnsOf(grading.partsOf(assignment, ''));
  const width = Math.max(4, ...rows.map(({ name }) => name.length));
  const line = (name: string, passed: string, marks: readonly string[]) =>
    `${name.padEnd(width)}  ${passed.padEnd(7)}${marks.map((mark) => mark.padStart(columns.length > 99 ? 4 : 3)).join('')}`;
  const section = (heading: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', heading, ...lines.map((text) => `  ${text}`)];
  const numbers = columns.map((_, i) => String(i + 1));
  const steps = columns.flatMap(({ lab, title }, i) => {
    const step = gradebook.stuckOn(rows, i);
    const causes = step.obstacles
      .slice(0, ERRORS_SHOWN)
      .map((each) =>
        each.kind === 'check' ? { ...each, text: grading.shortfallText(each.text) } : each,
      )
      .map(gradebook.obstacleText);
    const details = step.stuck > 0 ? [gradebook.stuckText(step), ...causes] : [];
    details.push(...tallyLines(page, i));
    return [`${i + 1}. ${lab}: ${title}`, ...details.map((text) => `     ${text}`)];
  });
  const errors = grading
    .commonErrors(rows)
    .slice(0, ERRORS_SHOWN)
    .map(({ names, column, message }) => `${names.length} in step ${column + 1}: ${message}`);
  const refusals = refused.map(({ file, cause }) => `${file}: ${cause}`);
  for (const { id, title } of misfiled)
    refusals.push(
      title === assignment.title
        ? `To grade this work here anyway, add --accept-id ${id}`
        : `Grade the work on "${title}" with that assignment's file.`,
    );
  return [
    assignment.title,
    '',
    line('NAME', 'PASSED', numbers),
    ...rows.map(({ name, cells }) => {
      const marks = cells.map(({ state }) => MARKS[state]);
      return line(name, `${grading.finalScoreOf(cells) ?? '-'}/${cells.length}`, marks);
    }),
    '',
    '+ passed   x not passed   g solved by the guide   ? not confirmed   . not started',
    ...(gradebook.openStepsOf(assignment).length > 0
      ? ['w written answer without points   p partial credit']
      : []),
    ...section('Steps:', steps),
    ...section('Most common errors (students):', errors),
    ...section('Notes:', notesOn(rows)),
    ...section('Refused:', refusals),
    ...section('No total:', lackLines(lacks)),
    '',
    summaryOf(rows, refused.length),
  ]
    .map(oneLine)
    .join('\n');
}
