/** The entries of one assignment: each student's uploads, and the name under which they are graded. */
import { groupBy } from '../../model/index.ts';
import { isAnonymous, isSimilarName, type Assignment } from '../class/index.ts';
import { isSameAuthor, otherAuthorOf } from './authors.ts';
import { byName, type Gradebook } from './book.ts';
import { joinConfirmed, joinContinued, mayBeSame, type HandIns } from './hand-ins.ts';
import { isNameOf, nameKey } from './names.ts';
import type { RecordOf } from './records.ts';
import { awaitsReplay, beforeNewerCopies, withWaitingFiles } from './waiting.ts';

type Upload = RecordOf<'upload'>;

export interface Entry extends HandIns {
  readonly name: string;
  /** Identifies the student across assignments, as far as the files do. */
  readonly person: string;
  /** The ID under which a new name is saved: the person's, unless that would rename a namesake too. */
  readonly nameId: string;
  /** The teacher's answers about this entry and its namesakes. */
  readonly answers: readonly RecordOf<'namesakes'>[];
  /** Whether the teacher said that the others with this name are different students. */
  readonly isApart?: boolean;
  /** The ID of an entry that may be the same student's. Of each name, one entry at a time asks that. */
  readonly asksAbout?: string | undefined;
  /** The very different name under which the work was started, until the teacher says whose it is. */
  readonly otherAuthor: string | undefined;
}

export function rowIdOf(upload: Pick<Upload, 'uploader' | 'seat' | 'submission'>): string {
  const { uploader, seat, submission } = upload;
  if (uploader) return `${uploader.lms}:${uploader.id}:${uploader.name}`;
  return seat === undefined ? (submission?.checksum ?? '') : `seat:${seat}`;
}

/** The names that several Moodle participants have. Nothing in the files tells them apart across assignments. */
export function sharedNames(uploads: readonly Upload[]): string[] {
  const uploaders = uploads.flatMap(({ uploader }) => (uploader?.lms === 'moodle' ? uploader : []));
  return [...groupBy(uploaders, ({ name }) => nameKey(name))]
    .filter(([, same]) => same.some(({ id }) => id !== same[0]!.id))
    .map(([key]) => key);
}

export const isOwn = ({ uploader, submission }: Upload): boolean =>
  !!uploader && !!submission && (isAnonymous(uploader) || isNameOf(submission.name, uploader));

/** The LMS's name for a student, unless it is hidden or is only Canvas's spelling of the typed one. */
function nameIn({ uploader, upload: { submission } }: HandIns): string {
  if (!uploader) return submission?.name ?? '';
  if (isAnonymous(uploader))
    return submission?.name ?? [...new Set([uploader.name, uploader.id])].join(' ');
  const isSpelled = uploader.lms === 'canvas' && submission && isNameOf(submission.name, uploader);
  return isSpelled ? submission.name : uploader.name;
}

/** One for each uploader and each seat, and one for each other submission. */
function handInsOf(book: Gradebook, of: string): HandIns[] {
  const { uploads: all, replaced } = beforeNewerCopies(book, book.all('upload', of));
  const owners = new Map(
    all.filter(isOwn).map((upload) => [upload.submission!.checksum, rowIdOf(upload)]),
  );
  const groups = groupBy(all, (upload) => owners.get(rowIdOf(upload)) ?? rowIdOf(upload));
  return [...groups].map(([id, uploads]) => {
    const handedIn = ({ submission }: Upload) => submission?.handedIn ?? '';
    uploads.sort((a, b) => byName(handedIn(b), handedIn(a)) || +!a.uploader - +!b.uploader);
    const graded = uploads.findIndex((each) => each.submission && !awaitsReplay(book, each));
    const waiting = replaced.get(id) ?? uploads.splice(0, graded);
    const upload = uploads[0]!;
    const { uploader } = uploads.find((each) => each.uploader) ?? upload;
    // A loose file keeps its corrections when the same submission arrives through the LMS.
    const ids = [...new Set(uploads.map(rowIdOf))];
    const result = book.get('result', of, upload.submission?.checksum);
    return { id, ids, uploader, uploads, upload, result, waiting };
  });
}

function joinedHandIns(book: Gradebook, assignment: Assignment): HandIns[] {
  const all = handInsOf(book, assignment.id);
  if (all.every(({ uploader }) => uploader)) return all;
  // The name in an uploaded file may be a classmate's.
  const isComparable = ({ result, uploader, upload }: HandIns) =>
    result && (!uploader || isOwn(upload));
  const rows = [
    ...joinContinued(all.filter(isComparable), assignment),
    ...all.filter((each) => !isComparable(each)),
  ];
  return withWaitingFiles(joinConfirmed(rows, book.all('namesakes', assignment.id)));
}

const rowName = (of: string, id: string) => `row:${of}:${id}`;

export function entriesOf(
  book: Gradebook,
  assignment: Assignment,
  shared: ReadonlySet<string>,
): Entry[] {
  const of = assignment.id;
  const answered = book.all('namesakes', of).filter(({ isSame }) => isSame !== null);
  const byRow = [0, 1].map((i) => groupBy(answered, ({ rows }) => rows[i]));
  const entries = joinedHandIns(book, assignment).map((own): Entry => {
    const { id, ids, uploader } = own;
    const isHidden = !!uploader && isAnonymous(uploader);
    const answers = byRow.flatMap((index) => ids.flatMap((each) => index.get(each) ?? []));
    const author = otherAuthorOf(own);
    const isSame = author === undefined || isSameAuthor(own, answers);
    const known = isSame === false && !uploader ? author! : nameIn(own);
    const key = nameKey(known);
    const named = isHidden || shared.has(key) ? rowName(of, id) : `name:${key}`;
    const person = uploader && uploader.lms !== 'moodle' && !isHidden ? id : named;
    const nameAt = (place: string) => book.get('name', '', place)?.name;
    const nameId = ids.map((each) => rowName(of, each)).find(nameAt) ?? person;
    const name = nameAt(nameId) || known;
    const otherAuthor = isSame === undefined && !isSimilarName(name, author!) ? author : undefined;
    return { ...own, name, person, nameId, answers, otherAuthor };
  });
  entries.sort((a, b) => byName(a.name, b.name) || byName(a.id, b.id));
  // A refused upload gives way to a file that the student sent in another way.
  const names = groupBy(entries, (each) => (each.upload.submission ? nameKey(each.name) : each));
  return [...names.values()].flatMap((same) =>
    same.length > 1 && same.some(({ uploader }) => !uploader) ? asNamesakes(of, same) : same,
  );
}

/** Of entries with one name, each is renamed by itself, and is a student of its own once the teacher says so. */
function asNamesakes(of: string, same: readonly Entry[]): Entry[] {
  const isOpen = (a: Entry, b: Entry) =>
    a !== b &&
    mayBeSame(a, b) &&
    !a.answers.some((each) => !each.isSame && b.answers.includes(each));
  const asking = same.find((a) => same.some((b) => isOpen(a, b)));
  return same.map((entry) => {
    const own = rowName(of, entry.id);
    return {
      ...entry,
      person: asking || entry.uploader ? entry.person : own,
      nameId: entry.nameId.startsWith('name:') ? own : entry.nameId,
      isApart: !asking,
      asksAbout: entry === asking ? same.find((other) => isOpen(entry, other))!.id : undefined,
    };
  });
}

/** An empty name restores the one in the files. */
export const rename = (book: Gradebook, { nameId }: Entry, name: string): void =>
  book.put({ kind: 'name', of: '', id: nameId, name });
