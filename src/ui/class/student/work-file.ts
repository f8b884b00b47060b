/** A student's work as a submission file. The same file is handed in, and carries the work to another browser. */
import { t } from '../../../i18n';
import { parseRun } from '../../../host';
import {
  fileName,
  partsIn,
  plainName,
  readSubmission,
  SUBMISSION_MAX_BYTES,
  variantOf,
  writeSubmission,
} from '../../../labs/class';
import type { Part, Submission, SubmittedPart, WorkByStep } from '../../../labs/class';
import { readTextFile } from '../../../labs/files';
import { labToSave } from '../../guide/setup/lab-loading';
import { download } from '../../kit/download';
import { isSettingUp, useLab } from '../../lab-state/lab-store';
import { labToShare } from '../../lab-state/saved-lab';
import { newKeptRun } from '../../runs/autosave';
import { newId } from '../../runs/kept-run';
import { currentRun } from '../../runs/go-on';
import { openRunStore } from '../../runs/open-store';
import { wholeRun } from '../../state/seek';
import { isOpenPart, noteRevision, takeAssignment, useDesk } from './desk-store';
import { closeLabOf, storedRun } from './parts';
import {
  keepStartingName,
  keepWork,
  keptWork,
  passesIn,
  type OwnAssignment,
  type WorkRecord,
} from './records';

/** `lost` lists the started labs whose runs this browser no longer has. Throws if the work is too large. */
export async function writeWork(own: OwnAssignment, aside?: string) {
  const { assignment, name, startedAs, parts } = own;
  const submitted: (SubmittedPart | null)[] = [];
  const lost: Part[] = [];
  for (const part of parts) {
    const { run: id, steps } = keptWork(part.terms, aside) ?? {};
    const isOpen = aside === undefined && isOpenPart(part) && !isSettingUp(useLab.getState());
    // The work may be from another tab, which got further than this one.
    const isHere = isOpen && (id ?? currentRun()) === (currentRun() ?? id);
    const saved =
      steps && (isHere ? { lab: labToSave(), ...(await wholeRun()) } : await storedRun(id));
    if (steps && !saved) lost.push(part);
    const lab = { ...(labToShare(saved?.lab) as object), files: undefined };
    submitted.push(saved ? { run: saved.run, lines: saved.lines, steps, lab } : null);
  }
  return { text: writeSubmission(assignment, name, submitted, new Date(), startedAs), lost };
}

/** Downloads the submission, and resolves to a message for the student. Errors are meant for the student too. */
export async function handIn(aside?: string): Promise<string> {
  const { assignment, ...own } = useDesk.getState();
  const { text, lost } = await writeWork({ ...own, assignment: assignment! }, aside);
  const file = fileName([own.name, assignment!.title], 'json');
  download(file, text, 'application/json');
  const warnings = lost.map(
    ({ lab }) => t`It lacks “${lab.title}”, because this browser no longer has that run.`,
  );
  return [t`Downloaded ${file}. Send this file to your teacher.`, ...warnings].join(' ');
}

/** Resolves to a message for the student. Errors are meant for the student too. */
export async function continueFromFile(file: File): Promise<string> {
  const { assignment, name, startedAs = name } = useDesk.getState();
  if (file.size > SUBMISSION_MAX_BYTES) throw new Error(t`it is too large to be a submission`);
  const submission = readSubmission(await readTextFile(file), assignment!);
  if (![name, startedAs].map(plainName).includes(plainName(submission.name)))
    throw new Error(t`it has the work of ${submission.name}, and you’re working as ${name}`);
  const hasTaken =
    takeStartingName(submission) && (await takeWork(useDesk.getState().parts, submission));
  return hasTaken
    ? t`Your work from the file is now in this browser.`
    : t`Nothing changed, because your work in this browser is at least as far along as the file’s.`;
}

/** Work that was started under another name may be in another variant. False if this browser's got further. */
function takeStartingName(submission: Submission): boolean {
  const { assignment, name, startedAs = name, parts } = useDesk.getState();
  const author = submission.startedAs ?? submission.name;
  if (plainName(author) === plainName(startedAs)) return true;
  const passes = (all: readonly (Pick<WorkRecord, 'steps'> | null | undefined)[]) =>
    all.reduce((sum, work) => sum + passesIn(work ?? undefined), 0);
  const isOtherVariant = variantOf(assignment!, name, author) !== parts[0]!.terms.variant;
  const own = passes(parts.map(({ terms }) => keptWork(terms)));
  if (isOtherVariant && own > passes(partsIn(submission))) return false;
  keepStartingName(assignment!.id, author);
  takeAssignment(assignment!);
  return true;
}

/** Takes each lab in which the submission got further than this browser. Returns whether there was one. */
export async function takeWork(parts: readonly Part[], submission: Submission): Promise<boolean> {
  let hasTaken = false;
  for (const [i, carried] of partsIn(submission).entries()) {
    const part = parts[i];
    if (!part || !carried || !(await isFurther(carried, part))) continue;
    const run = await storeRun(carried, part);
    await closeLabOf(part.terms.id);
    keepWork(part.terms, { run, steps: carried.steps });
    noteRevision();
    hasTaken = true;
  }
  return hasTaken;
}

const secondsIn = (steps: WorkByStep) =>
  Object.values(steps).reduce((sum, { seconds }) => sum + seconds, 0);

async function isFurther(carried: SubmittedPart, part: Part): Promise<boolean> {
  const own = keptWork(part.terms);
  if (!own || !(isOpenPart(part) || (await storedRun(own.run)))) return true;
  return (passesIn(carried) - passesIn(own) || secondsIn(carried.steps) - secondsIn(own.steps)) > 0;
}

async function storeRun({ run: text, lines, lab }: SubmittedPart, part: Part): Promise<string> {
  if (!lab) throw new Error(t`it is from an earlier release, whose files can only be graded`);
  const run = parseRun(text);
  if (!run) throw new Error(t`its run of “${part.lab.title}” is damaged`);
  const { inputs, ...head } = run;
  const kept = {
    ...newKeptRun(newId(), head),
    title: part.lab.title,
    at: head.until,
    inputs: inputs.length,
    lines: lines.length,
    size: text.length,
    view: { lab: { ...lab, files: part.files } },
  };
  await (await openRunStore()).write(kept, { from: 0, inputs, lines });
  return kept.id;
}
