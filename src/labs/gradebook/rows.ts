/** The rows of one assignment, each with its points and notes. */
import { groupBy } from '../../model/index.ts';
import { isAnonymous, UNGRADED, type Assignment, type Cell, type Row } from '../class/index.ts';
import { answersIn } from './answer-words.ts';
import type { Gradebook } from './book.ts';
import { grading, type Grade } from './corrections.ts';
import { entriesOf, isOwn, sharedNames, type Entry } from './entries.ts';
import { nameKey } from './names.ts';
import { sumOf } from './points.ts';
import { counts, lacksAttempts, ruled } from './rulings.ts';
import { flagText, type Flag } from './words.ts';
import { withVerdicts } from './written.ts';

export interface BookRow extends Row, Entry, Grade {
  readonly flags: readonly Flag[];
}

/** An assignment with its grades. */
export interface BookPage {
  readonly assignment: Assignment;
  readonly stepPoints: readonly number[];
  readonly possible: number;
  readonly rows: readonly BookRow[];
}

/** `unchanged` has earlier pages that needn't be derived again. */
export function pagesOf(
  book: Gradebook,
  term: string,
  unchanged: readonly BookPage[] = [],
): BookPage[] {
  const assignments = book.assignments(term);
  const shared = new Set(assignments.flatMap(({ id }) => sharedNames(book.all('upload', id))));
  return assignments.map(
    (assignment) =>
      unchanged.find((page) => page.assignment === assignment) ?? pageOf(book, assignment, shared),
  );
}

function pageOf(book: Gradebook, assignment: Assignment, shared: ReadonlySet<string>): BookPage {
  const stepPoints = book.pointsOf(assignment);
  const entries = entriesOf(book, assignment, shared);
  const compare = comparing(entries);
  const rulings = groupBy(book.rulingsOf(assignment.id), ({ step }) => step);
  const cellsOf = (result: Entry['result']) =>
    stepPoints.map((_, i) => ruled(result?.cells[i] ?? UNGRADED, rulings.get(i) ?? []));
  const gradeOf = grading(book, assignment.id, stepPoints, cellsOf);
  const rows = entries.map((entry): BookRow => {
    const { upload, result } = entry;
    const replayed = cellsOf(result);
    const grade = gradeOf(entry, replayed);
    const cells = withVerdicts(replayed, grade, stepPoints);
    const { correction, outdated } = grade;
    const flags = [...compare(entry), ...ownFlags(entry, book)];
    const isCorrected = correction?.points.some((each, i) => each !== null && !cells[i]!.written);
    if (correction?.total !== undefined || isCorrected) flags.push({ kind: 'corrected' });
    for (const { step } of outdated)
      flags.push(
        step === undefined ? { kind: 'changed-total' } : { kind: 'changed', step: step + 1 },
      );
    if (rulings.size > 0) flags.push(...rulingFlags(assignment, cells));
    // A missing attempt can only matter in a step that didn't pass.
    for (const [i, cell] of cells.entries())
      if (cell.state === 'failed' && lacksAttempts(assignment, cell))
        flags.push({ kind: 'unrecorded', step: i + 1 });
    const notes = [...(result?.notes ?? []), ...flags.map(flagText)];
    const signedAs = upload.submission?.startedAs ?? upload.submission?.name;
    const isOpen = entry.waiting.length > 0 || entry.otherAuthor !== undefined;
    const points = isOpen ? undefined : grade.points;
    return Object.assign(entry, grade, { points, signedAs, cells, flags, notes });
  });
  return { assignment, stepPoints, possible: sumOf(stepPoints), rows };
}

const rulingFlags = (assignment: Assignment, cells: readonly Cell[]): Flag[] =>
  cells.flatMap((cell, i) =>
    (cell.quiz?.answers.some(({ isOverruled }) => isOverruled)
      ? answersIn(assignment, i, cell)
      : []
    )
      .filter(({ answer }) => answer.isOverruled)
      .map(({ answer, text }): Flag => ({
        kind: counts(answer) ? 'accepted' : 'withdrawn',
        step: i + 1,
        answer: text,
      })),
  );

/** A flag names only this many others, so that the work stays linear if a whole class shares a file. */
const NAMED_MAX = 5;

/** Returns a function that finds what an entry has in common with others. Both sides get the same flag. */
function comparing(entries: readonly Entry[]): (entry: Entry) => Flag[] {
  const index = (keysOf: (entry: Entry) => readonly string[]) => {
    const holders = new Map<string, Entry[]>();
    const others = new Map<Entry, Set<Entry>>();
    const link = (from: Entry, to: Entry) =>
      others.set(from, (others.get(from) ?? new Set<Entry>()).add(to));
    for (const entry of entries) {
      for (const key of keysOf(entry)) {
        const earlier = holders.get(key) ?? [];
        if (earlier.includes(entry)) continue;
        for (const other of earlier) {
          link(entry, other);
          link(other, entry);
        }
        if (earlier.length <= NAMED_MAX) holders.set(key, [...earlier, entry]);
      }
    }
    return (entry: Entry) => [...(others.get(entry) ?? [])];
  };
  const sameFile = index(({ uploads }) =>
    uploads.flatMap(({ submission }) => submission?.checksum ?? []),
  );
  const sameRun = index(({ result }) => result?.signatures ?? []);
  const sameName = index(({ name }) => [nameKey(name)]);
  const naming = (kind: 'same-file' | 'same-run', others: readonly Entry[]): Flag[] => {
    const names = others.slice(0, NAMED_MAX).map(({ name }) => name);
    return names.length > 0 ? [{ kind, names, hasMore: others.length > NAMED_MAX }] : [];
  };
  return (entry) => {
    const { file, submission } = entry.upload;
    const copies = sameFile(entry);
    // Without an LMS, two submissions with one name may be one student's.
    const namesakes = sameName(entry).filter((other) => !other.uploader || !entry.uploader);
    const runs = sameRun(entry).filter(
      (other) => !copies.includes(other) && (entry.isApart || !namesakes.includes(other)),
    );
    const flags = [...naming('same-file', copies), ...naming('same-run', runs)];
    if (submission && namesakes.length > 0)
      flags.push({ kind: 'namesake', file, handedIn: submission.handedIn });
    return flags;
  };
}

/** A live class's copy isn't another submission, unless it counts in place of a file with other work. */
function submissionCount({ uploads, upload, result, isChosen }: Entry, book: Gradebook): number {
  const files = uploads.filter(({ seat }) => seat === undefined);
  const isHandedIn = files.some(
    ({ of, submission }) => book.get('result', of, submission?.checksum)?.trail === result?.trail,
  );
  const counted = isChosen || (upload.seat !== undefined && !isHandedIn) ? uploads : files;
  return new Set(counted.flatMap(({ submission }) => submission?.checksum ?? [])).size;
}

function ownFlags(entry: Entry, book: Gradebook): Flag[] {
  const { name, uploader, uploads, upload, result, isChosen } = entry;
  const { submission } = upload;
  const flags = uploads.flatMap(({ file, refusal }): Flag[] =>
    refusal === undefined
      ? []
      : [{ kind: 'refused', file: file.split(/[\\/]/).at(-1)!, cause: refusal }],
  );
  if (!submission) return flags.length > 0 ? flags : [{ kind: 'no-submission' }];
  if (result && result.rules !== book.rulesOf(upload.of)) flags.push({ kind: 'outdated' });
  if (submission.isForeign) flags.push({ kind: 'foreign' });
  const count = submissionCount(entry, book);
  if (count > 1) flags.push({ kind: isChosen ? 'chosen' : 'several', count });
  if (!uploader) {
    const names = uploads.flatMap((each) =>
      each.submission?.checksum === submission.checksum && each.seat === undefined ? each.file : [],
    );
    // A live class's handed-in copy may be collected both before and after the student goes on.
    const files = [...new Set(names)];
    return files.length > 1 ? [...flags, { kind: 'repeated', files }] : flags;
  }
  const isKnownName =
    uploader.lms === 'blackboard' || isOwn(upload) || nameKey(name) === nameKey(submission.name);
  if (!isKnownName) flags.push({ kind: 'other-name', name: submission.name });
  if (isAnonymous(uploader)) flags.push({ kind: 'anonymous' });
  if (uploader.isLate) flags.push({ kind: 'late' });
  return flags;
}
