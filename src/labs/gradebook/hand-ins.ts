/**
 * A student's several submissions for one assignment. One that continues another replaces it. Otherwise only the
 * teacher knows whether two submissions with one name are one student's.
 */
import { isSimilarName, type Assignment, type Uploader } from '../class/index.ts';
import type { Gradebook } from './book.ts';
import { nameKey } from './names.ts';
import { losesNothing, type RecordOf } from './records.ts';

type Upload = RecordOf<'upload'>;
type Answer = RecordOf<'namesakes'>;

/** The uploads that are known to be one student's. */
export interface HandIns {
  readonly id: string;
  /** The IDs of all rows that were joined into this one. Each may have corrections. */
  readonly ids: readonly string[];
  readonly uploader: Uploader | undefined;
  readonly uploads: readonly Upload[];
  /** The upload that is graded: the submission that was handed in last, unless the teacher chose another. */
  readonly upload: Upload;
  readonly result: RecordOf<'result'> | undefined;
  readonly isChosen?: boolean;
  /** The uploads that are set aside until newer work has been replayed. Meanwhile, the row has no total. */
  readonly waiting: readonly Upload[];
}

/** An LMS knows that two uploaders are different students. */
export const mayBeSame = (a: HandIns, b: HandIns): boolean => !a.uploader || !b.uploader;

function joined(counted: HandIns, other: HandIns): HandIns {
  // A seat's row keeps its ID, because the teacher may be typing in it.
  const isSeat = counted.upload.seat !== undefined && !other.uploader;
  const { id, uploader } = counted.uploader || isSeat ? counted : other;
  const ids = [...other.ids, ...counted.ids];
  const uploads = [...counted.uploads, ...other.uploads];
  const waiting = [...counted.waiting, ...other.waiting];
  return { ...counted, id, ids, uploader, uploads, waiting };
}

/** The name under which the work was started. As with variants, a classmate's name doesn't count. */
function authorOf({ upload: { submission } }: HandIns): string {
  const { name, startedAs = name } = submission!;
  return nameKey(isSimilarName(name, startedAs) ? startedAs : name);
}

const marksOf = ({ result }: HandIns) => (result?.trail ? result.trail.split(' ') : []);

/** Whether the later submission has every command and answer of the earlier one. */
function extendsTrail(later: HandIns, earlier: HandIns): boolean {
  const known = new Set(marksOf(later));
  const needed = marksOf(earlier);
  return needed.length > 0 && needed.every((mark) => known.has(mark));
}

/**
 * Whether a run starts the same in both, and the later one has lost nothing. That is the case after an Undo, and
 * for an earlier release's results, which have no trail.
 */
function improvesRun({ result: later }: HandIns, { result: earlier }: HandIns): boolean {
  return (
    earlier!.signatures.some((each) => later!.signatures.includes(each)) &&
    losesNothing(later!.cells, earlier!.cells)
  );
}

function continues(later: HandIns, earlier: HandIns, { exam }: Assignment): boolean {
  // A live class's copy is made unasked, also while a student practices after handing in.
  if (later.upload.seat !== undefined && !losesNothing(later.result!.cells, earlier.result!.cells))
    return false;
  // In an exam, going back could take back a first answer or a fault.
  return extendsTrail(later, earlier) || (!exam && improvesRun(later, earlier));
}

/** Joins each submission with the one that it continues. Each must have a result. */
export function joinContinued(all: readonly HandIns[], assignment: Assignment): HandIns[] {
  const rows = new Set<HandIns>();
  /** The rows by author and first mark, so that the work stays linear if a whole class has one name. */
  const starts = new Map<string, HandIns>();
  const handedIn = ({ upload }: HandIns) => Date.parse(upload.submission!.handedIn) || 0;
  for (const next of all.toSorted((a, b) => handedIn(a) - handedIn(b))) {
    const author = authorOf(next);
    const keysOf = (marks: readonly string[]) => marks.map((mark) => `${author} ${mark}`);
    const marks = marksOf(next);
    const { signatures } = next.result!;
    const earlier = [...new Set(keysOf([...marks, ...signatures]).map((key) => starts.get(key)))];
    let row = next;
    for (const other of earlier)
      if (
        other &&
        mayBeSame(row, other) &&
        continues(next, other, assignment) &&
        rows.delete(other)
      )
        row = joined(row, other);
    rows.add(row);
    for (const key of keysOf([...marks.slice(0, 1), ...signatures])) starts.set(key, row);
  }
  return [...rows];
}

const checksumOf = ({ upload }: HandIns) => upload.submission?.checksum ?? '';

/** Joins the rows that the teacher says are one student's. */
export function joinConfirmed(all: readonly HandIns[], answers: readonly Answer[]): HandIns[] {
  const byId = new Map(all.flatMap((row) => row.ids.map((id) => [id, row] as const)));
  for (const { rows, isSame, passedOver } of answers.toSorted((a, b) => a.at - b.at)) {
    const [counted, other] = rows.map((id) => byId.get(id));
    if (!isSame || !counted || !other || counted === other) continue;
    if (!mayBeSame(counted, other) || checksumOf(other) !== passedOver) continue;
    const row = { ...joined(counted, other), isChosen: true };
    for (const id of row.ids) byId.set(id, row);
  }
  return [...new Set(byId.values())];
}

/** Records whether two rows are one student's. If they are, the first one counts. */
export function answerNamesakes(
  book: Gradebook,
  of: string,
  [counted, other]: readonly [HandIns, HandIns],
  isSame: boolean,
): void {
  const rows: Answer['rows'] = [counted.id, other.id];
  const id = rows.toSorted().join(' ');
  book.put({ kind: 'namesakes', of, id, rows, isSame, passedOver: checksumOf(other) });
}

/** Takes the teacher's answers back. */
export function askAgain(book: Gradebook, answers: readonly Answer[]): void {
  for (const answer of answers) book.put({ ...answer, isSame: null });
}
