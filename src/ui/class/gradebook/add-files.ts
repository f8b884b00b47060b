/**
 * Files that a teacher gives the gradebook. They never leave the browser, but a live class's folder gets their
 * grades.
 */
import { english, t } from '../../../i18n/index.ts';
import * as grading from '../../../labs/class/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import * as gradebook from '../../../labs/gradebook/index.ts';
import { builtInVersion } from '../../../labs/released/index.ts';
import { confirmLoss } from '../../kit/controls/confirm-loss.tsx';
import { setTab } from '../teacher/class-store.ts';
import { setAssignment, useTeach } from '../teacher/teach-store.ts';
import { rememberedTerm, rememberTerm } from '../term.ts';
import type { Drop } from '../use-drops.ts';
import { followFolder, noteSavedFile } from './backups.ts';
import { keepSubmissions } from './book-db.ts';
import {
  book,
  clearRefusals,
  loadBook,
  offer,
  refresh,
  refuse,
  showSheet,
  showView,
  track,
  withdrawRefusal,
} from './book-store.ts';
import { replayPending } from './replays.ts';

/** Enough of a file to see what it is. */
const HEAD_BYTES = 200;

let opened: Promise<void>;

/** Loads the gradebook, resumes its replays, and from then on remembers each assignment that the teacher makes. */
export function openGradebook(): void {
  const remember = () => {
    const { assignment = book.latest } = useTeach.getState();
    if (!assignment) return;
    try {
      const kept =
        assignment.exam === 'student' ? teacherCopyOf(assignment) : book.addAssignment(assignment);
      if (kept !== useTeach.getState().assignment) setAssignment(kept);
    } catch (error) {
      refuse({ file: assignment.title, cause: (error as Error).message });
    }
    void replayPending();
  };
  opened = loadBook().then(() => {
    remember();
    followFolder();
    // Earlier releases didn't remember the term.
    if (rememberedTerm() === undefined && book.latest?.term) rememberTerm(book.latest.term);
    refresh();
    useTeach.subscribe(remember);
    useTeach.subscribe(refresh);
  });
}

/** A course's site has only the students' copy of an exam, and may have a later correction than the gradebook. */
function teacherCopyOf(copy: grading.Assignment): grading.Assignment {
  const full = book.assignment(copy.id);
  if (full && (full.revision ?? 0) >= (copy.revision ?? 0)) return full;
  throw new Error(grading.NEEDS_TEACHER_COPY);
}

/** Takes assignments, submissions, gradebooks and grade sheets, in any order. */
export async function addFiles(files: readonly File[]): Promise<void> {
  await opened;
  clearRefusals();
  const uploads: File[] = [];
  for (const file of files) {
    try {
      // What a student uploaded is never taken for one of the teacher's files.
      if (grading.originOf(file.name) || !(await takeOwn(file))) uploads.push(file);
    } catch (error) {
      refuse({ file: file.name, cause: (error as Error).message });
    }
  }
  if (uploads.length > 0) await takeUploads(uploads);
}

const bytesOf = async (file: Blob) => new Uint8Array(await file.arrayBuffer());

/** Returns false if the file isn't one of the teacher's. */
async function takeOwn(file: File): Promise<boolean> {
  const head = await readTextFile(file.slice(0, HEAD_BYTES));
  if (/\.zip$/i.test(file.name) || /"drydock":\s*"submission"/.test(head)) return false;
  if (gradebook.isGradebook(head)) await takeGradebook(file);
  else if (/"drydock":\s*"assignment"|#assignment=/.test(head)) await takeAssignment(file);
  else if (/\.(csv|tsv|txt|xlsx?|ods)$/i.test(file.name))
    showSheet(
      file.name,
      gradebook.readLmsSheet(await bytesOf(file.slice(0, gradebook.SHEET_MAX_BYTES + 1))),
    );
  else return false;
  return true;
}

async function takeGradebook(file: File): Promise<void> {
  if (file.size > gradebook.BOOK_MAX_BYTES) throw new Error(gradebook.BOOK_TOO_LARGE);
  const records = gradebook.readGradebook(await readTextFile(file));
  const hasGrades = book.records.some(({ kind }) => kind === 'upload');
  const merging = {
    question: t`Merge ${file.name} into this gradebook?`,
    loss: t`Where they differ, the newer entry replaces the older one.`,
    action: t`Merge`,
  };
  if (hasGrades && !(await confirmLoss(merging))) return;
  book.merge(records);
  noteSavedFile(records);
  setAssignment(new gradebook.Gradebook(records).latest);
  showView('term');
}

/** A student could send an assignment too, so it never changes the grading without a question. */
async function takeAssignment(file: File): Promise<void> {
  const text = await readTextFile(file.slice(0, 4 * grading.ASSIGNMENT_MAX_BYTES));
  const given = await grading.openAssignment(text, builtInVersion, (id) => book.assignment(id));
  const shown = useTeach.getState().assignment;
  const isForShown = shown?.exam === 'student' || (given.revision ?? 0) > (shown?.revision ?? 0);
  const offered = (shown && isForShown && grading.copyForTerm(given, shown)) || given;
  const own = book.assignment(offered.id);
  const trial = new gradebook.Gradebook(book.all('assignment')).addAssignment(offered);
  const rules = (each: grading.Assignment) =>
    JSON.stringify([grading.rulesDigest(each), each.labs.map(({ earlier }) => earlier)]);
  const regrading = {
    question: t`Grade with ${file.name}?`,
    loss: t`It replaces the checks or answers of “${own?.title}”, so grades may change.`,
    action: t`Grade with it`,
  };
  if (own && rules(own) !== rules(trial) && !(await confirmLoss(regrading))) return;
  setAssignment(book.addAssignment(offered));
}

async function takeUploads(files: readonly File[]): Promise<void> {
  const { id = '', exam } = useTeach.getState().assignment ?? {};
  const shown = book.assignment(id);
  const cause = exam === 'student' ? grading.NEEDS_TEACHER_COPY : english`add the assignment first`;
  if (!shown) return refuse(...files.map(({ name }) => ({ file: name, cause })));
  const intake = new grading.Intake();
  for (const file of files)
    await intake.add({ name: file.name, size: file.size, read: () => bytesOf(file) });
  const selected = gradebook.assignmentForWork(book, shown, intake.accepted);
  if (selected.id !== id) setAssignment(selected);
  const term = book.assignments(book.termOf(selected.id));
  await takeIntake(intake, [selected, ...term]);
}

async function takeIntake(
  intake: gradebook.Uploads,
  assignments: readonly grading.Assignment[],
): Promise<void> {
  const { accepted, refused, misfiled, filedUnder } = gradebook.fileUploads(
    book,
    intake,
    assignments,
  );
  refuse(...refused);
  offer(misfiled);
  track(keepSubmissions(accepted));
  const [id = misfiled[0]?.refusedBy.id, other] = filedUnder;
  if (id !== undefined && other === undefined) setAssignment(book.assignment(id));
  showView(other === undefined ? 'assignment' : 'term');
  await replayPending();
}

/** Grades refused work under the assignment that it was made for. */
export function moveMisfiled(misfiled: gradebook.Misfiled): Promise<void> {
  withdrawRefusal(misfiled);
  return takeIntake(misfiled.moved, [book.assignment(misfiled.id)!]);
}

/** Grades refused work under the assignment that refused it. An assignment without a term takes the work's. */
export function acceptMisfiled(misfiled: gradebook.Misfiled): Promise<void> {
  const { id, term, refusedBy, files } = misfiled;
  withdrawRefusal(misfiled);
  gradebook.acceptCopy(book, refusedBy.id, id);
  if (term && book.termOf(refusedBy.id) === '') book.changeSettings(refusedBy.id, { term });
  return takeIntake(files, [refusedBy]);
}

/** Shows the Grade tab, and grades what was dropped. */
export function gradeDrop({ name, files }: Drop): void {
  setTab('grade');
  files.then(addFiles, ({ message }: Error) =>
    refuse({ file: name, cause: english`${message}. Drop it as a zip file` }),
  );
}
