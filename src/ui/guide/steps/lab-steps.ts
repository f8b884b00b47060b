/** Entering a step: its setup, and the offer of a step from an earlier visit. */
import { goToStep, stepDone } from '../../../labs/index.ts';
import { currentMode } from '../../state/cluster.ts';
import { judging } from '../checks/judging.ts';
import { readRecords } from '../../lab-state/lab-records.ts';
import {
  askForSetup,
  endSetup,
  needsSolution,
  notePrepared,
  offerEarlier,
  startAttempt,
  startSetup,
  useLab,
} from '../../lab-state/lab-store.ts';
import type { LabWork } from '../../lab-state/saved-lab.ts';
import type { ProjectFile } from '../project/project-files.ts';
import { markStart } from './step-clock.ts';

/**
 * Runs the step's setup (files, commands and faults) unless it has already run. In a course, `carried`
 * are the learner's files from the chapter before. With none, the chapter starts from the lab's own.
 */
export function prepareStep(
  isAllowed = currentMode() === 'simulated',
  carried?: readonly ProjectFile[],
): void {
  const { lab, progress, prepared } = useLab.getState();
  const setups = [-1, progress.step].filter((step) => !prepared.includes(step));
  if (setups.length === 0 || lab.steps.length === 0) return;
  const acts = setups.flatMap((step) => (step < 0 ? lab.setup : (lab.steps[step]?.setup ?? [])));
  const run = prepared.includes(-1) ? undefined : lab.run;
  const isEmpty = acts.length === 0 && run === undefined;
  if (!isAllowed && !isEmpty) return askForSetup();
  if (!carried && setups.includes(-1) && (lab.chapter ?? 1) > 1) {
    startSetup();
    return void import('../project/chapters.ts')
      .then(({ offerEarlierFiles }) => offerEarlierFiles())
      .then((isOffered) => isOffered || prepareStep(true, []), endSetup);
  }
  notePrepared(setups);
  // A cluster that fails to start is reported elsewhere.
  if (isEmpty) return void markStart().catch(() => undefined);
  startSetup();
  void import('../setup/prepare.ts').then(
    ({ prepare }) => prepare(acts, run, carried),
    (error: Error) => endSetup(error),
  );
}

/** After an import: offers the stored step of the open lab, if it is further on. */
export async function offerStoredStep(): Promise<void> {
  const { stepToResume } = await import('../../../labs/texts.ts');
  const { lab, isForeign, reached } = useLab.getState();
  const earlier = isForeign ? 0 : stepToResume(lab, readRecords()[lab.id]);
  if (earlier > reached) offerEarlier(earlier);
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
  startAttempt(change);
  judging()?.lookSoon();
  prepareStep();
}
