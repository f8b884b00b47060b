/**
 * "Do it for me", Skip and "Reset this step". A solution is only known to work from the start of its step, so the
 * simulator first rewinds whatever the learner did there. Real nodes can't rewind, and get the
 * solution as they are.
 */
import { english } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import {
  goToStep,
  hasDrills,
  shellName,
  type Check,
  type Lab,
  type LabProgress,
  type LabStep,
} from '../../../labs/index.ts';
import { goalOf } from '../../../labs/translation/check-words.ts';
import { linkedStep } from '../../../labs/progress/released-steps.ts';
import { host } from '../../state/cluster.ts';
import { sleep, syncState } from '../../state/cluster-waits.ts';
import { mayRun } from '../real-mode/allowed-scripts.ts';
import { useGuide } from '../checks/guide-store.ts';
import { evaluateChecks } from '../checks/lab-checks.ts';
import { noteGuideInput, otherRun } from '../progress/lab-tie.ts';
import { awaitOwnWork } from './own-work.ts';
import { enterStep, showStep } from '../steps/lab-steps.ts';
import {
  currentLab,
  forgetSteps,
  isAssigned,
  isCatchingUp,
  isSettingUp,
  needsSolution,
  noteAssisted,
  reportCatchUp,
  startCatchUp,
  useLab,
  type CatchUp,
  type Goal,
} from '../../lab-state/lab-store.ts';
import { fastForward, resumeClock } from './pace.ts';
import { describeLine, isMet, perform, reclaimShell, type Pace } from './perform.ts';
import { hasChangedSince, rewindTo, rewindToBoot } from '../undo/rewind.ts';
import type { LabWork } from '../../lab-state/saved-lab.ts';
import { exitCodesOf } from '../checks/script-checks.ts';
import { forgetWritten } from '../steps/step-files.ts';

const POLL_MS = 20;
/** The time that "Do it for me" leaves for reading each command's output. */
const READING_MS = 500;

class Stopped extends Error {}

const state = useLab.getState;

/** Plays the current step's solution, and stays on the step. */
export const solveStep = () => pursue({ step: state().progress.step, solves: true });

/** Plays the solutions that are missing before `step`, and then shows it. */
export const catchUpTo = (step: number) => pursue({ step });

/** Starts over on new nodes, and plays every solution before `step`. */
export const rebuild = (step: number, solves = false) => pursue({ step, solves }, restart);

export function resetStep(): Promise<void> {
  const { step } = state().progress;
  return pursue({ step }, async () => {
    report(english`Rewinding to the start of the step…`);
    if (await rewindStep(step)) return;
    if (isAssigned(state())) throw new Error(english`This step can’t be reset by itself.`);
    await restart();
  });
}

/** Restarts an external lab that has no URL of its own. Real nodes stay as they are. */
export function restartInPlace(): Promise<void> {
  return pursue({ step: 0 }, async () => {
    forgetSteps();
    if (host().can.rewind) await restart(false);
    else enterFirstStep();
  });
}

export function stopCatchingUp(): void {
  if (isCatchingUp(state())) reportCatchUp({ state: 'stopping', text: english`Stopping…` });
}

/** Follows `?step=`, which is a step's title, its ID, or its number from 1. */
export async function openStep(name: string): Promise<void> {
  // The option applies once: a reload resumes the run, and the next lab has other steps.
  const address = new URL(location.href);
  address.searchParams.delete('step');
  history.replaceState(history.state, '', address);
  const { steps } = currentLab();
  const step = linkedStep(currentLab(), name);
  if (steps[step]) return pursue({ step, isLinked: true });
  const asked = name.slice(0, 100);
  const text = english`This lab has no step “${asked}”. Its steps are numbered 1 to ${steps.length}.`;
  reportCatchUp({ state: 'failed', text });
}

/** Runs `first`, and then plays solutions until the goal is reached. */
export async function pursue(goal: Goal, first?: () => Promise<void>): Promise<void> {
  if (isCatchingUp(state())) return;
  // A link to a step must not displace the lab's saved run.
  if (!goal.isLinked || !otherRun()) noteGuideInput();
  startCatchUp(english`Waiting for the setup…`);
  let catchUp: CatchUp | undefined;
  try {
    await waitWhile(() => isSettingUp(state()));
    host().pause();
    await first?.();
    await advanceTo(goal);
    if (state().progress.step !== goal.step) showStep(goal.step);
    if (goal.solves) await finishStep(goal);
    await waitWhile(() => isSettingUp(state()));
  } catch (error) {
    if (!(error instanceof Stopped))
      catchUp = { state: 'failed', text: (error as Error).message, goal };
  }
  // A setup that is still running resumes the cluster itself.
  if (state().preparation !== 'runs') await resumeClock();
  if (isCatchingUp(state())) reportCatchUp(catchUp);
}

async function advanceTo(goal: Goal): Promise<void> {
  while (state().reached < goal.step) {
    await finishStep(goal);
    showStep(state().reached + 1);
  }
}

/** Plays every solution before `step` on new nodes. The learner keeps all answers and done steps. */
export async function replayTo(step: number): Promise<void> {
  await restart(true);
  await advanceTo({ step });
  await waitWhile(() => isSettingUp(state()));
}

/** Throws after Stop, or once another lab or run has been opened. */
export function assertActive(): void {
  const { catchUp } = state();
  if (catchUp?.state !== 'runs' && catchUp?.state !== 'asks') throw new Stopped();
}

export function report(text: string): void {
  assertActive();
  reportCatchUp({ state: 'runs', text });
}

async function waitWhile(holds: () => boolean): Promise<void> {
  for (assertActive(); holds(); assertActive()) await sleep(POLL_MS);
}

/** Brings the cluster to the end of the furthest step. */
async function finishStep({ isLinked, solves, step: last }: Goal): Promise<void> {
  const { reached, isForeign } = state();
  if (state().progress.step !== reached) showStep(reached);
  await waitWhile(() => isSettingUp(state()) || state().preparation === 'asks');
  const { preparation, starts } = state();
  if (preparation instanceof Error)
    throw new Error(english`Step ${reached + 1} can’t be solved, because its setup failed.`);
  if (needsSolution(state())) await awaitOwnWork();
  assertActive();
  if (!needsSolution(state())) return;
  if (!host().can.rewind && (isForeign || isLinked)) {
    reportCatchUp({ state: 'asks', text: '' });
    await waitWhile(() => state().catchUp?.state === 'asks');
  }
  const hadTrouble = useGuide.getState().wasBlocked;
  const start = starts[reached];
  if (start && host().can.rewind && (await hasChangedSince(start))) {
    report(english`Rewinding to the start of the step…`);
    await rewindStep(reached, true);
  }
  // The rewind also takes back a repair that was made in this step.
  if (hadTrouble && host().can.rewind)
    await (await import('./repairer.ts')).repairWith({ report, assertActive });
  assertActive();
  noteAssisted(reached);
  // The rewind may have taken back the learner's choice of a node, and with it that copy of the lab.
  await playSolution(state().lab, reached, solves === true && reached === last);
}

async function playSolution({ steps }: Lab, index: number, isWatched: boolean): Promise<void> {
  const step = steps[index]!;
  let expected = step.parts.flatMap((part) => ('question' in part && part.question.expect) || []);
  const look = () => {
    evaluateChecks();
    expected = expected.filter((check) => !check.script && !check.store && !isMet(check));
  };
  const pace = await fastForward((isSynced) => {
    assertActive();
    if (isSynced) look();
  });
  const isSlow = isWatched && !matchMedia('(prefers-reduced-motion: reduce)').matches;
  // A learner takes a moment between steps, in which the cluster finishes what the last command started.
  if (host().can.pacing) await pace.until(() => false, { limitUs: SECOND_US });
  const used = new Set<string>();
  for (const line of step.solution) {
    report(describeLine(line));
    const shell = line.kind === 'keys' ? line : line.kind === 'command' ? line.command : undefined;
    if (line.kind === 'command' && line.typed !== 'program' && !used.has(shellName(line.command)))
      await reclaimShell(line.command, pace);
    if (shell) used.add(shellName(shell));
    if (!(await perform(line, pace)))
      throw new Error(
        english`The solution of step ${index + 1} timed out at “${describeLine(line)}”.`,
      );
    // The cluster may be in the state that a check asks for only until the next line.
    const open = [...expected, ...step.checks.filter((_, i) => !state().progress.results[i]?.done)];
    if (line !== step.solution.at(-1) && open.some(readsState))
      await pace.until(() => true, { readsState: true });
    if (isSlow && shell) await sleep(READING_MS);
  }
  report(english`Waiting for the checks…`);
  // The next step may rely on a prediction having come true, but that alone is no reason to fail.
  const failing = await settle(step, pace, () => expected.length === 0 || !host().can.pacing);
  if (failing !== undefined)
    throw new Error(
      english`The solution of step ${index + 1} ran, but this check still fails: ${failing}.`,
    );
  // Later steps don't depend on a verdict, so a skipped step saves the time.
  if (isWatched && hasDrills(step) && host().can.pacing) {
    report(english`Running the drills…`);
    await (await import('../drills/run-drills.ts')).runDrills();
  }
}

// untranslated: lab syntax
const readsState = ({ script, statement, proviso }: Check) =>
  !script && (proviso !== undefined || !statement?.kind.startsWith('node1 printed '));

/** Waits for the step's checks. Resolves to the goal of one that still fails. */
async function settle(
  step: LabStep,
  pace: Pace,
  isOver: () => boolean,
): Promise<string | undefined> {
  const { isForeign } = state();
  // A script that the user hasn't allowed can't pass.
  const failing = () =>
    step.checks.find(
      ({ script, drill }, i) =>
        !state().progress.results[i]?.done && !drill && (!script || mayRun(script, isForeign)),
    );
  const isSettled = async () => {
    const codes = await exitCodesOf(evaluateChecks(), isForeign);
    assertActive();
    evaluateChecks(codes);
    return !failing() && isOver();
  };
  await pace.until(isSettled, { readsState: true });
  const check = failing();
  return check && goalOf(check);
}

/** Rewinds the cluster and the lab to the start of `step`. Resolves to false if that point is unknown. */
export async function rewindStep(step: number, keepsAnswers = false): Promise<boolean> {
  const { lab, starts } = state();
  const start = starts[step];
  if (!start || !(await rewindTo(start))) return false;
  await syncState();
  const { visited, progress, done, assisted, prepared } = state();
  const before = <T>(byStep: Readonly<Record<number, T>>, end: number) =>
    Object.fromEntries(Object.entries(byStep).filter(([i]) => Number(i) < end));
  const later = lab.steps.slice(step).flatMap(({ parts }) => parts);
  const isEarlier = (file: object) => !later.some((part) => 'file' in part && part.file === file);
  forgetWritten(isEarlier);
  // Even after Stop, the lab must match the rewound cluster.
  if (currentLab() !== lab) throw new Stopped();
  enterStep({
    progress: keepsAnswers ? withAnswers(lab, { ...progress, step }) : goToStep(lab, step),
    reached: step,
    isTouched: false,
    due: start.due,
    visited: before(visited, step),
    starts: before(starts, step + 1),
    done: done.filter((i) => i < step),
    assisted: assisted.filter((i) => i < step),
    prepared: prepared.filter((i) => i <= step),
  });
  return true;
}

/** A step as it starts, but with the answers that the learner has given. */
export function withAnswers(lab: Lab, progress: LabProgress): LabProgress {
  const { step, answered, given = {}, first = {} } = progress;
  return { ...goToStep(lab, step), answered, given, first };
}

/**
 * A learner who has to leave an earlier simulator build isn't starting over, and keeps all answers and done steps.
 */
async function restart(keepsWork = host().isOlder && !isAssigned(state())): Promise<void> {
  report(english`Starting new nodes…`);
  const { lab, progress, visited, done } = state();
  await rewindToBoot(lab);
  await syncState();
  if (currentLab() !== lab) throw new Stopped();
  if (!keepsWork) return enterFirstStep();
  const seen = [...Object.values(visited), progress].filter(({ finished }) => !finished);
  const answers = Object.fromEntries(seen.map((each) => [each.step, withAnswers(lab, each)]));
  const { 0: first = goToStep(lab, 0), ...later } = answers;
  enterFirstStep({ progress: first, visited: later, done });
}

/** The steps before the current one stay done, since the learner did complete them. */
function enterFirstStep(kept: Partial<LabWork> = {}): void {
  const { lab, done, progress } = state();
  forgetWritten();
  enterStep({
    progress: goToStep(lab, 0),
    reached: 0,
    isTouched: false,
    visited: {},
    starts: {},
    done: done.filter((i) => i < progress.step),
    assisted: [],
    prepared: [],
    due: [],
    ...kept,
  });
}
