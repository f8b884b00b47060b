/**
 * The rows of one assignment: one for each uploader, and one for each submission that didn't come through an LMS.
 */
import { groupBy } from '../../model';
import {
  isAnonymous,
  UNGRADED,
  type Assignment,
  type Cell,
  type Row,
  type Uploader,
} from '../class';
import { answersIn } from './answer-words';
import { byName, type Gradebook } from './book';
import { isNameOf, nameKey } from './names';
import type { RecordOf } from './records';
import { counts, lacksAttempts, ruled } from './rulings';
import { flagText, type Flag } from './words';

type Upload = RecordOf<'upload'>;

interface Entry {
  readonly id: string;
  readonly name: string;
  /** Identifies the student across assignments, as far as the files do. */
  readonly person: string;
  readonly uploader: Uploader | undefined;
  readonly uploads: readonly Upload[];
  /** The upload that is graded: the submission that was handed in last. */
  readonly upload: Upload;
  readonly result: RecordOf<'result'> | undefined;
}

export interface BookRow extends Row, Entry {
  readonly flags: readonly Flag[];
  /** Scaled to the steps' current points. */
  readonly correction: RecordOf<'correction'> | undefined;
  /** The points for each step; undefined for one that is neither graded nor corrected. */
  readonly earned: readonly (number | undefined)[];
  /** Undefined if a step has no points. That is no grade, which differs from 0. */
  readonly points: number | undefined;
}

/** An assignment with its grades. */
export interface BookPage {
  readonly assignment: Assignment;
  readonly stepPoints: readonly number[];
  readonly possible: number;
  readonly rows: readonly BookRow[];
}

export const rowIdOf = ({
  uploader,
  submission,
}: Pick<Upload, 'uploader' | 'submission'>): string =>
  uploader ? `${uploader.lms}:${uploader.id}:${uploader.name}` : (submission?.checksum ?? '');

export const rounded = (points: number): number => Math.round(points * 100) / 100;
export const sumOf = (points: readonly (number | undefined)[]): number =>
  rounded(points.reduce<number>((sum, each) => sum + (each ?? 0), 0));

export function pagesOf(book: Gradebook, term: string): BookPage[] {
  const assignments = book.assignments(term);
  const shared = new Set(assignments.flatMap(({ id }) => sharedNames(book.all('upload', id))));
  return assignments.map((assignment) => {
    const stepPoints = book.pointsOf(assignment);
    const entries = entriesOf(book, assignment.id, shared);
    const compare = comparing(entries);
    const rulings = groupBy(book.settingsOf(assignment.id).rulings ?? [], ({ step }) => step);
    const rows = entries.map((entry): BookRow => {
      const { id, upload, result } = entry;
      // A loose file keeps its correction when the same submission arrives through the LMS.
      const earlier = entry.uploads.some(({ uploader }) => !uploader)
        ? upload.submission?.checksum
        : id;
      const saved =
        book.get('correction', assignment.id, id) ?? book.get('correction', assignment.id, earlier);
      const correction = saved && scaled(saved, stepPoints);
      const cells = stepPoints.map((_, i) =>
        ruled(result?.cells[i] ?? UNGRADED, rulings.get(i) ?? []),
      );
      const earned = cells.map(({ state }, i) => {
        const own = correction?.points[i];
        if (typeof own === 'number') return Math.min(own, stepPoints[i]!);
        if (state === 'ungraded') return undefined;
        return state === 'passed' ? stepPoints[i] : 0;
      });
      const flags = [...compare(entry), ...ownFlags(entry, book.rulesOf(assignment.id))];
      const total = correction?.total;
      if (total !== undefined || correction?.points.some((each) => each !== null))
        flags.push({ kind: 'corrected' });
      if (rulings.size > 0) flags.push(...rulingFlags(assignment, cells));
      // A missing attempt can only matter in a step that didn't pass.
      for (const [i, cell] of cells.entries())
        if (cell.state === 'failed' && lacksAttempts(assignment, cell))
          flags.push({ kind: 'unrecorded', step: i + 1 });
      const notes = [...(result?.notes ?? []), ...flags.map(flagText)];
      const sum = earned.includes(undefined) ? undefined : sumOf(earned);
      const points = total === undefined ? sum : Math.min(total, sumOf(stepPoints));
      const signedAs = upload.submission?.startedAs ?? upload.submission?.name;
      return Object.assign(entry, { signedAs, cells, flags, notes, correction, earned, points });
    });
    return { assignment, stepPoints, possible: sumOf(stepPoints), rows };
  });
}

/** Half credit stays half credit when the points change. */
function scaled(correction: RecordOf<'correction'>, stepPoints: readonly number[]) {
  const { points, total, outOf = stepPoints } = correction;
  const scale = (own: number, from = 0, to = 0) => (from === 0 ? own : rounded((own / from) * to));
  return {
    ...correction,
    points: points.map((own, i) => (own === null ? own : scale(own, outOf[i], stepPoints[i]))),
    total: total === undefined ? total : scale(total, sumOf(outOf), sumOf(stepPoints)),
  };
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

/** The names that several Moodle participants have. Nothing in the files tells them apart across assignments. */
function sharedNames(uploads: readonly Upload[]): string[] {
  const uploaders = uploads.flatMap(({ uploader }) => (uploader?.lms === 'moodle' ? uploader : []));
  return [...groupBy(uploaders, ({ name }) => nameKey(name))]
    .filter(([, same]) => same.some(({ id }) => id !== same[0]!.id))
    .map(([key]) => key);
}

const isOwn = ({ uploader, submission }: Upload) =>
  !!uploader && !!submission && (isAnonymous(uploader) || isNameOf(submission.name, uploader));

/** The LMS's name for a student, unless it is hidden or is only Canvas's spelling of the typed one. */
function nameIn(upload: Upload): string {
  const { uploader, submission } = upload;
  if (!uploader) return submission?.name ?? '';
  if (!isAnonymous(uploader))
    return uploader.lms === 'canvas' && isOwn(upload) ? submission!.name : uploader.name;
  return submission?.name ?? [...new Set([uploader.name, uploader.id])].join(' ');
}

function entriesOf(book: Gradebook, of: string, shared: ReadonlySet<string>): Entry[] {
  const all = book.all('upload', of);
  const owners = new Map(
    all.filter(isOwn).map((upload) => [upload.submission!.checksum, rowIdOf(upload)]),
  );
  const groups = groupBy(all, (upload) => owners.get(rowIdOf(upload)) ?? rowIdOf(upload));
  const entries = [...groups].map(([id, uploads]): Entry => {
    const handedIn = ({ submission }: Upload) => submission?.handedIn ?? '';
    uploads.sort((a, b) => byName(handedIn(b), handedIn(a)) || +!a.uploader - +!b.uploader);
    const upload = uploads[0]!;
    const { uploader, submission } = upload;
    const isHidden = !!uploader && isAnonymous(uploader);
    const known = nameIn(upload);
    const key = nameKey(known);
    const named = isHidden || shared.has(key) ? `row:${of}:${id}` : `name:${key}`;
    const person = uploader && uploader.lms !== 'moodle' && !isHidden ? id : named;
    const name = book.get('name', '', person)?.name || known;
    return {
      id,
      name,
      person,
      uploader,
      uploads,
      upload,
      result: book.get('result', of, submission?.checksum),
    };
  });
  return entries.sort((a, b) => byName(a.name, b.name) || byName(a.id, b.id));
}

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
      (other) => !copies.includes(other) && !namesakes.includes(other),
    );
    const flags = [...naming('same-file', copies), ...naming('same-run', runs)];
    if (submission && namesakes.length > 0)
      flags.push({ kind: 'namesake', file, handedIn: submission.handedIn });
    return flags;
  };
}

function ownFlags({ name, uploader, uploads, upload, result }: Entry, rules: string): Flag[] {
  const { submission } = upload;
  const flags = uploads.flatMap(({ file, refusal }): Flag[] =>
    refusal === undefined
      ? []
      : [{ kind: 'refused', file: file.split(/[\\/]/).at(-1)!, cause: refusal }],
  );
  if (!submission) return flags.length > 0 ? flags : [{ kind: 'no-submission' }];
  if (result && result.rules !== rules) flags.push({ kind: 'outdated' });
  if (submission.isForeign) flags.push({ kind: 'foreign' });
  if (!uploader)
    return uploads.length > 1
      ? [...flags, { kind: 'repeated', files: uploads.map(({ file }) => file) }]
      : flags;
  const isKnownName =
    uploader.lms === 'blackboard' || isOwn(upload) || nameKey(name) === nameKey(submission.name);
  if (!isKnownName) flags.push({ kind: 'other-name', name: submission.name });
  const count = uploads.filter((each) => each.submission && each.uploader).length;
  if (count > 1) flags.push({ kind: 'several', count });
  if (isAnonymous(uploader)) flags.push({ kind: 'anonymous' });
  if (uploader.isLate) flags.push({ kind: 'late' });
  return flags;
}
