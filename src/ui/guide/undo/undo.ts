/** Undo that command: a rewind to just before one of the step's commands, which keeps the learner's answers. */
import { english } from '../../../i18n/index.ts';
import { hasFinished, type LabProgress } from '../../../labs/index.ts';
import { commandText, isOwnChange, mayWriteFiles } from '../../../labs/guide/index.ts';
import { commandFacts, type CommandFacts } from '../../../model/index.ts';
import { startAttempt, useLab } from '../../lab-state/lab-store.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { useCommands } from '../../state/command-store.ts';
import { pursue, report, withAnswers } from '../solutions/catch-up.ts';
import { beginAttempt, recordGuide } from '../checks/guide-store.ts';
import { forgetReadings, lookSoon } from '../checks/lab-checks.ts';
import { observation } from '../checks/observation.ts';
import { filesSavedAfter, rewindBefore } from './rewind.ts';
import { forgetWritten, shortPath } from '../steps/step-files.ts';
import { pointBefore } from './undo-points.ts';

/** The changes, unfinished lines and saved files that came after an input, and would be discarded with it. */
export async function laterWork(id: number): Promise<string[]> {
  // A command's output reaches the terminal before its trace reaches the page.
  await syncState();
  const { lab, progress } = useLab.getState();
  const { view } = observation();
  const all = (view.commands ?? []).map(commandFacts);
  const isWork = (command: CommandFacts) =>
    // What a line does is known only once it has ended.
    (command.isTyped && command.status === undefined) ||
    isOwnChange(command, lab.steps[progress.step]!) ||
    mayWriteFiles(command, all, view);
  const started = all.filter((each) => each.id > id && isWork(each)).map(commandText);
  // An added or removed node has a record, but no command trace.
  const nodes = useCommands
    .getState()
    .commands.filter((each) => each.id > id && each.did === 'room')
    .map(({ text }) => text);
  const paths = (await filesSavedAfter(id)).map((path) => shortPath({ path }));
  return [...new Set([...started, ...nodes, ...paths])];
}

/** The first line of a long command may have been noted as a run before its last was entered. */
const withoutOpenRuns = ({ runs = {}, ...progress }: LabProgress): LabProgress => ({
  ...progress,
  runs: Object.fromEntries(Object.entries(runs).filter(([, run]) => hasFinished(run))),
});

export function undoCommand(id: number): Promise<void> {
  const { lab, reached: step } = useLab.getState();
  return pursue({ step }, async () => {
    report(english`Undoing the command…`);
    const point = pointBefore(id);
    const start = useLab.getState().starts[step];
    const traces = (useCommands.getState().traces ?? []).map(commandFacts);
    const at = await rewindBefore(id, traces, start?.input ?? 0);
    if (at === undefined) throw new Error(english`That command is no longer part of this run.`);
    await syncState();
    const now = useLab.getState();
    if (now.lab.id !== lab.id) return;
    const { answered, given = {}, first = {} } = now.progress;
    // After a reload there is no such point, and the guide works out the progress from the remaining commands.
    const progress = point
      ? { ...withoutOpenRuns(point.progress), answered, given, first }
      : withAnswers(lab, now.progress);
    const parts = lab.steps[step]!.parts;
    forgetWritten((file) => !parts.some((part) => 'file' in part && part.file === file));
    forgetReadings();
    startAttempt({
      progress,
      isTouched: point?.isTouched ?? true,
      due: start?.due.filter((fault) => fault.at > at) ?? now.due,
    });
    if (point) recordGuide(point.guide);
    else beginAttempt(step);
    lookSoon();
  });
}
