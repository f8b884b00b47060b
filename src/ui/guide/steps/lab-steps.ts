/** Entering a step: its setup, and the progress that is stored for the next visit. */
import { goToStep, isThrough, stepDone, type LabProgress } from '../../../labs';
import { tabRun } from '../../state/run/tab-run';
import { currentMode } from '../../state/cluster';
import { judging } from '../checks/judging';
import { noteLab, readRecords } from '../../lab-state/lab-records';
import {
  askForSetup,
  endSetup,
  needsSolution,
  notePrepared,
  offerEarlier,
  startAttempt,
  startSetup,
  useLab,
} from '../../lab-state/lab-store';
import type { LabWork } from '../../lab-state/saved-lab';
import { markStart } from './step-clock';

/** Runs the step's setup (files, commands and faults) unless it has already run. */
export function prepareStep(isAllowed = currentMode() === 'simulated'): void {
  const { lab, progress, prepared } = useLab.getState();
  const setups = [-1, progress.step].filter((step) => !prepared.includes(step));
  if (setups.length === 0 || lab.steps.length === 0) return;
  const acts = setups.flatMap((step) => (step < 0 ? lab.setup : (lab.steps[step]?.setup ?? [])));
  const run = prepared.includes(-1) ? undefined : lab.run;
  const isEmpty = acts.length === 0 && run === undefined;
  if (!isAllowed && !isEmpty) return askForSetup();
  notePrepared(setups);
  // A cluster that fails to start is reported elsewhere.
  if (isEmpty) return void markStart().catch(() => undefined);
  startSetup();
  void import('../setup/prepare').then(
    ({ prepare }) => prepare(acts, run),
    (error: Error) => endSetup(error),
  );
}

/** After an import: offers the stored step of the open lab, if it is further on. */
export async function offerStoredStep(): Promise<void> {
  const { stepToResume } = await import('../../../labs/texts');
  const { lab, isForeign, progress } = useLab.getState();
  const earlier = isForeign ? 0 : stepToResume(lab, readRecords()[lab.id]);
  if (earlier > progress.step) offerEarlier(earlier);
}

export function forgetEarlier(): void {
  offerEarlier(0);
}

/** Shows a step and runs its setup, whatever state the cluster is in. */
export function showStep(step: number): void {
  const state = useLab.getState();
  const { lab, progress: left, done, reached } = state;
  const isOwn = !state.assisted.includes(left.step) && !needsSolution(state) && !left.finished;
  const isDone = isOwn && stepDone(lab.steps[left.step]!, left) && !done.includes(left.step);
  // Only the furthest step can still need its terminal output.
  const output = left.step === reached && step <= reached ? left.printed : {};
  const visited = { ...state.visited, [left.step]: { ...left, printed: output } };
  const { [step]: progress = goToStep(lab, step), ...others } = visited;
  enterStep({
    progress,
    visited: others,
    done: isDone ? [...done, left.step] : done,
    ...(step > reached && { reached: step, isTouched: false }),
  });
}

/** Applies a change of step, or the start of another attempt at the same step. */
export function enterStep(change: Partial<LabWork> & Pick<LabWork, 'progress'>): void {
  judging()?.forgetOutput();
  if (change.isTouched === false) judging()?.beginAttempt(change.progress.step);
  const { isForeign } = useLab.getState();
  startAttempt(change);
  if (!isForeign) noteProgress(change.progress);
  judging()?.lookSoon();
  prepareStep();
}

function noteProgress({ step, finished }: LabProgress): void {
  const { lab, done } = useLab.getState();
  const { id, steps } = lab;
  const isDone = finished && isThrough(lab, done) ? { isDone: true } : {};
  // A user who skipped to the end has no step to return to.
  if (finished && !isDone.isDone)
    return noteLab(id, { step: 0, title: '', steps: steps.length, run: undefined });
  const { id: stepId, title = '' } = steps[step] ?? {};
  noteLab(id, { step, stepId, title, steps: steps.length, run: tabRun(), ...isDone });
}
