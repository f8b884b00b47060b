/** The way from handed-in files to a gradebook's records: each is filed under an assignment, and then replayed. */
import { groupBy } from '../../model/index.ts';
import { copyForWork, foreignCause, grade, originOf, scoreOf, UNGRADED } from '../class/index.ts';
import type {
  Accepted,
  Assignment,
  GradeOptions,
  Intake,
  RefusedFile,
  Submission,
} from '../class/index.ts';
import type { Gradebook } from './book.ts';
import { rowIdOf } from './entries.ts';
import type { RecordOf } from './records.ts';

interface Received {
  readonly file: string;
  readonly submission?: Submission;
  readonly cause?: string;
  readonly seat?: string | undefined;
}

/** Valid work for one other assignment, term or copy than the one that it was handed in for. */
export interface Misfiled {
  /** The ID, title and term that the submissions name. */
  readonly id: string;
  readonly title: string;
  readonly term: string | undefined;
  /** The assignment that refused them. */
  readonly refusedBy: Assignment;
  /** The submissions. If a whole download was refused, also its other files, whose uploaders need rows too. */
  readonly files: Uploads;
  /** The same for their own assignment, where a participant number from this one would mean nothing. */
  readonly moved: Uploads;
}

export type Uploads = Partial<Pick<Intake, 'refused' | 'receipts'>> & {
  /** A live class's copy of a student's work names the student's seat. */
  readonly accepted: readonly (Accepted & Pick<Received, 'seat'>)[];
};

/**
 * Files everything under one of these assignments, by default the first. An LMS's download belongs to one
 * assignment, so a student who uploads another week's file there doesn't change that week's grade.
 */
export function fileUploads(book: Gradebook, intake: Uploads, assignments: readonly Assignment[]) {
  const { refused: unread = [], receipts = [] } = intake;
  const received: Received[] = [...intake.accepted, ...unread, ...receipts];
  const accepted: Accepted[] = [];
  const refused: RefusedFile[] = [];
  const foreign: (Accepted & { home: Assignment; stray: readonly Received[] | false })[] = [];
  const filedUnder = new Set<string>();
  for (const files of groupBy(received, (each) => originOf(each.file)?.download ?? each).values()) {
    const submissions = files.flatMap(({ submission }) => submission ?? []);
    const count = ({ id }: Assignment) =>
      submissions.filter(({ assignment }) => book.accepts(id, assignment)).length;
    const namesakes = ({ title }: Assignment) =>
      submissions.filter((each) => each.title === title).length;
    const home = assignments.toSorted(
      (a, b) => count(b) - count(a) || namesakes(b) - namesakes(a),
    )[0]!;
    const of = home.id;
    // A whole download for an unknown assignment is the teacher's slip, and must not add a class of empty rows.
    const isStray = submissions.length > 1 && count(home) === 0;
    for (const { file, submission: given, cause, seat } of files) {
      const isForeign = given && !book.accepts(of, given.assignment);
      const refusal = isForeign ? foreignCause(withTerm(book, given), home) : cause;
      const uploader = originOf(file)?.uploader;
      if (isForeign) foreign.push({ file, submission: given, home, stray: isStray && files });
      if (refusal !== undefined) refused.push({ file, cause: refusal });
      else if (given) accepted.push({ file, submission: given });
      const submission = given && refusal === undefined ? summaryOf(given, of) : undefined;
      if (submission) filedUnder.add(of);
      if (isStray || !(uploader ?? submission)) continue;
      // The same upload may come again in a download with another name.
      const part = uploader ? (given?.checksum ?? baseName(file)) : file;
      const row = rowIdOf({ uploader, seat, submission });
      const id = seat === undefined ? `${row} ${part}` : row;
      replaceUpload(book, { kind: 'upload', of, id, file, uploader, seat, submission, refusal });
    }
  }
  const groups = groupBy(foreign, ({ home, submission }) => `${home.id} ${submission.assignment}`);
  const misfiled = [...groups.values()].map((group): Misfiled => {
    const { assignment: id, title, term } = withTerm(book, group[0]!.submission);
    const others = new Set([...new Set(group.map(({ stray }) => stray || []))].flat());
    const rest = {
      refused: unread.filter((each) => others.has(each)),
      receipts: receipts.filter((each) => others.has(each)),
    };
    const files = group.map(({ file, submission }) => ({ file, submission }));
    const moved = group.map(({ file, submission, stray }) => ({
      file: stray ? file : baseName(file).replace(/^.*_assignsubmission_file_/, ''),
      submission,
    }));
    return {
      id,
      title,
      term,
      refusedBy: group[0]!.home,
      files: { ...rest, accepted: files },
      moved: { ...rest, accepted: moved },
    };
  });
  return { accepted, refused, misfiled, filedUnder: [...filedUnder] };
}

/** A file that comes again keeps its time. A seat's graded copy stays until the next one is graded. */
function replaceUpload(book: Gradebook, upload: Omit<RecordOf<'upload'>, 'at'>): void {
  const { of, id, submission } = upload;
  const { submission: old, at } = book.get('upload', of, id) ?? {};
  if (!old) return book.put(upload);
  if (old.checksum === submission?.checksum) return book.put(upload, at);
  if (submission && submission.handedIn < old.handedIn) return;
  if (book.get('result', of, old.checksum))
    book.put({ ...upload, id: `${id} ${old.checksum}`, seat: undefined, submission: old });
  book.put(upload);
}

/**
 * Adds the assignment that grades these files. A copy for every term becomes that of their term, and leaves no
 * empty column in the term that it had until then.
 */
export function assignmentForWork(book: Gradebook, given: Assignment, files: readonly Accepted[]) {
  const own = files.filter(({ submission }) => book.accepts(given.id, submission.assignment));
  const assignment = book.addAssignment(
    2 * own.length > files.length ? given : copyForWork(given, files),
  );
  if (assignment.id === given.id || book.all('upload', given.id).length > 0) return assignment;
  for (const [step, points] of book.pointsOf(given).entries())
    if (points !== 1) book.changeSettings(assignment.id, { points: { [step]: points } });
  book.removeAssignment(given.id);
  return assignment;
}

/** Makes the work on another copy of an assignment count for this one, from now on. */
export function acceptCopy(book: Gradebook, of: string, id: string): void {
  if (!book.accepts(of, id)) book.put({ kind: 'copy', of, id });
}

const baseName = (file: string) => file.split(/[\\/]/).at(-1)!;

/** Files from earlier releases name no term, but the gradebook may know it. */
const withTerm = (book: Gradebook, submission: Submission): Submission => ({
  ...submission,
  term: book.termOf(submission.assignment) || submission.term,
});

const summaryOf = (
  { assignment, name, startedAs, handedIn, checksum }: Submission,
  of: string,
) => ({
  name,
  ...(startedAs && { startedAs }),
  handedIn: handedIn.slice(0, 30),
  checksum,
  ...(assignment !== of && { isForeign: true }),
});

/** Replays submissions, and records each result as soon as it is known. */
export async function replayInto(
  book: Gradebook,
  of: string,
  files: readonly Accepted[],
  options: GradeOptions,
): Promise<void> {
  const assignment = book.assignment(of);
  const rules = book.rulesOf(of);
  if (!assignment) return;
  const cells = book.pointsOf(assignment).map(() => UNGRADED);
  const ungraded = { cells, signatures: [], missingBuilds: [], isOutOfTime: false };
  await grade(assignment, files, {
    ...options,
    onResult(result) {
      if (options.signal?.aborted) return;
      const graded =
        'cause' in result ? { ...ungraded, id: result.id, notes: [result.cause] } : result;
      // An earlier release's grade is replayed only for its answers, so an unfinished replay must not erase it.
      const old = book.get('result', of, graded.id);
      const isWorse =
        old?.rules === rules &&
        scoreOf(old.cells) !== undefined &&
        scoreOf(graded.cells) === undefined;
      // The assignment may have been corrected or removed in the meantime.
      if (book.rulesOf(of) === rules && !isWorse) book.addResult(of, rules, graded);
      options.onResult(result);
    },
  });
}
