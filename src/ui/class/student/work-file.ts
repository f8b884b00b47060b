/** A student's work as a submission file. The same file is handed in, and carries the work to another browser. */
import { t } from '../../../i18n/index.ts';
import { parseRun } from '../../../host/index.ts';
import {
  addsWork,
  fileName,
  partsIn,
  passesIn,
  plainName,
  readSubmission,
  runsIn,
  SUBMISSION_MAX_BYTES,
  variantOf,
  withShared,
  writeSubmission,
} from '../../../labs/class/index.ts';
import type { Part, Submission, SubmittedPart, SubmittedRun } from '../../../labs/class/index.ts';
import { readTextFile } from '../../../labs/files/index.ts';
import { labToSave } from '../../guide/setup/lab-loading.ts';
import { download } from '../../kit/download.ts';
import { isSettingUp, useLab } from '../../lab-state/lab-store.ts';
import { labToShare } from '../../lab-state/saved-lab.ts';
import { newKeptRun } from '../../runs/autosave.ts';
import { newId } from '../../runs/kept-run.ts';
import { openRunStore } from '../../runs/open-store.ts';
import { additionsText } from '../../state/run/private-additions.ts';
import { wholeRun } from '../../state/seek.ts';
import { isOpenPart, noteRevision, takeAssignment, useDesk } from './desk-store.ts';
import { openWork } from './follow-work.ts';
import { finishCommands } from './left-steps.ts';
import { closeLabOf, storedRun } from './parts.ts';
import { refreshRecords } from './record-storage.ts';
import {
  changeWork,
  keepStartingName,
  keptRuns,
  keptWork,
  type OwnAssignment,
  type RunWork,
} from './records.ts';
import { isUnsaved, noteSaved } from './saved-work.ts';
import { recordOf } from './tab-work.ts';

/** A stored run as it is handed in. Undefined if this browser no longer has the run. */
async function submittedRun({ tab, run, steps }: RunWork): Promise<SubmittedRun | undefined> {
  const isHere = tab !== undefined && tab === openWork()?.id && !isSettingUp(useLab.getState());
  const saved = isHere ? { lab: labToSave(), ...(await wholeRun()) } : await storedRun(run);
  const lab = { ...(labToShare(saved?.lab) as object), files: undefined };
  return saved && { run: saved.run, lines: saved.lines, steps, lab };
}

/** `lost` lists the started labs with a run that this browser no longer has. Throws if the work is too large. */
export async function writeWork(own: OwnAssignment, aside?: string) {
  const { assignment, name, startedAs, parts } = own;
  const submitted: (SubmittedPart | null)[] = [];
  const lost: Part[] = [];
  await refreshRecords();
  for (const part of parts) {
    const runs = await Promise.all(keptRuns(part.terms, aside).map(submittedRun));
    if (runs.includes(undefined)) lost.push(part);
    const [first, ...others] = runs.filter((run) => run !== undefined);
    submitted.push(first ? { ...first, ...(others.length > 0 && { others }) } : null);
  }
  return {
    text: writeSubmission(assignment, name, submitted, new Date(), startedAs),
    submitted,
    lost,
  };
}

/** Whether the open assignment has work that the student's last file lacks. */
export async function hasUnsavedWork(): Promise<boolean> {
  const { assignment, ...own } = useDesk.getState();
  const { submitted } = await writeWork({ ...own, assignment: assignment! });
  return isUnsaved(assignment!.id, submitted);
}

/**
 * Downloads the submission, and resolves to a message for the student. Errors are meant for the student too.
 * `send` resolves to whether a class server has the work.
 */
export async function handIn(aside?: string, send?: () => Promise<boolean>): Promise<string> {
  await finishCommands();
  const { assignment, ...own } = useDesk.getState();
  const { text, submitted, lost } = await writeWork({ ...own, assignment: assignment! }, aside);
  const file = fileName([own.name, assignment!.title], 'json');
  download(file, text, 'application/json');
  if (aside === undefined) noteSaved(assignment!.id, submitted);
  noteRevision();
  const warnings = lost.map(
    ({ lab }) => t`It lacks work on “${lab.title}”, because this browser no longer has that run.`,
  );
  const result = (await send?.())
    ? t`Your teacher’s computer has your work. Your own copy was downloaded as ${file}.`
    : t`Downloaded ${file}. Send this file to your teacher.`;
  const runs = submitted.flatMap((part) => runsIn(part)).map(({ run }) => run);
  return [result, ...warnings, additionsText(...runs)].join(' ').trim();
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
  if (hasTaken) noteSaved(assignment!.id, partsIn(submission));
  noteRevision();
  return hasTaken
    ? t`Your work from the file is now in this browser.`
    : t`Nothing changed, because your work in this browser is at least as far along as the file’s.`;
}

/** Work that was started under another name may be in another variant. False if this browser's got further. */
function takeStartingName(submission: Submission): boolean {
  const { assignment, name, startedAs = name, parts } = useDesk.getState();
  const author = submission.startedAs ?? submission.name;
  if (plainName(author) === plainName(startedAs)) return true;
  const passes = (all: readonly (Pick<RunWork, 'steps'> | null | undefined)[]) =>
    all.reduce((sum, work) => sum + passesIn(work ?? undefined), 0);
  const isOtherVariant = variantOf(assignment!, name, author) !== parts[0]!.terms.variant;
  const own = passes(parts.map(({ terms }) => keptWork(terms)));
  if (isOtherVariant && own > passes(partsIn(submission))) return false;
  keepStartingName(assignment!.id, author);
  takeAssignment(assignment!);
  return true;
}

/** Takes each of the submission's runs that has work which this browser lacks. Returns whether there was one. */
export async function takeWork(parts: readonly Part[], submission: Submission): Promise<boolean> {
  let hasTaken = false;
  for (const [i, submitted] of partsIn(submission).entries()) {
    const part = parts[i];
    if (!part) continue;
    for (const carried of runsIn<SubmittedRun>(submitted).toReversed()) {
      if (!(await isNew(carried, part))) continue;
      const run = await storeRun(carried, part);
      await closeLabOf(part.terms.id);
      changeWork(part.terms, (stored) => {
        const runs = runsIn<RunWork>(stored);
        // In an exam, a file can't take back an answer.
        const steps = part.lab.isExam ? withShared(carried.steps, runs, true) : carried.steps;
        return recordOf([{ run, steps }, ...runs], stored);
      });
      noteRevision();
      hasTaken = true;
    }
  }
  return hasTaken;
}

const secondsIn = ({ steps }: Pick<RunWork, 'steps'>) =>
  Object.values(steps).reduce((sum, { seconds }) => sum + seconds, 0);

async function isNew(carried: SubmittedRun, part: Part): Promise<boolean> {
  const runs: RunWork[] = [];
  for (const each of keptRuns(part.terms))
    if ((isOpenPart(part) && each.tab === openWork()?.id) || (await storedRun(each.run)))
      runs.push(each);
  const isAhead = (own: RunWork) =>
    (passesIn(carried) - passesIn(own) || secondsIn(carried) - secondsIn(own)) > 0;
  return runs.every(isAhead) || addsWork(carried, runs);
}

async function storeRun({ run: text, lines, lab }: SubmittedRun, part: Part): Promise<string> {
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
