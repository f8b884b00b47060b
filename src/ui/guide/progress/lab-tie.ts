/**
 * The tie between the open lab and the page's run. The learner's first input makes it: a key, a file, a fault, an
 * answer or a step forward. A lab's setup doesn't, so a mere look at a lab never displaces its saved run.
 */
import type { RunPart } from '../../../host/index.ts';
import { isThrough, openingStep } from '../../../labs/index.ts';
import { noteLab, readRecords } from '../../lab-state/lab-records.ts';
import { labInAddress, runOfLab, tieLab, type LabKey } from '../../lab-state/lab-runs.ts';
import {
  foreignId,
  hasNoLab,
  isAssigned,
  isBusy,
  isCatchingUp,
  noteTied,
  urlOption,
  useLab,
  type LabState,
} from '../../lab-state/lab-store.ts';
import { currentMode, host, hostStarted } from '../../state/cluster.ts';
import { saveUnusedRun } from '../../state/run/change-run.ts';
import { isWork } from '../../state/run/is-work.ts';
import { isFreshTab, tabRun, type TabRun } from '../../state/run/tab-run.ts';

type Input = RunPart['run']['inputs'][number];

/** The lab that this page starts over, until the learner's first input replaces its furthest step. */
let startedOver = isFreshTab() ? urlOption('lab') : null;
/** Inputs up to this ID came with the run or from the guide, or have been counted. */
let counted = 0;
/** Whether the learner has done something since the tie was stored. Of two tabs, the one in use has the lab. */
let hasNewInput = false;
/** The page's run as autosave last reported it. */
let saved: { id: string; isFinished: boolean } | undefined;

export const isStartingOver = (id: string): boolean => id === startedOver;

/** An assignment keeps track of its own runs, and an external lab can be found again only by its address. */
function keyOf(state: LabState): LabKey | undefined {
  const { lab, isForeign, isStarted } = state;
  if (!isStarted || isAssigned(state) || currentMode() === 'real') return undefined;
  if (!isForeign) return { id: lab.id, isExternal: false };
  return lab.id === foreignId() ? labInAddress() : undefined;
}

/** The open lab's saved run, if the page shows another. */
export function otherRun(state = useLab.getState()): TabRun | undefined {
  const key = keyOf(state);
  const run = key && runOfLab(key);
  return run?.id === tabRun()?.id ? undefined : run;
}

/** Call this once a lab and its run have loaded. */
export function resumeTie(): void {
  const key = keyOf(useLab.getState());
  const run = key && runOfLab(key);
  if (run && run.id === tabRun()?.id) noteTied();
}

function noteInput(): void {
  const state = useLab.getState();
  if (hasNoLab(state) || state.isDetached) return;
  hasNewInput = true;
  if (!state.isTied) noteTied();
}

/** Counts an action in the guide as input. The run is saved even if its cluster is still unused. */
export function noteGuideInput(): void {
  noteInput();
  if (hasNewInput) void saveUnusedRun();
}

/** Looks for the learner's inputs among those that autosave is about to store. */
export function noteClusterInputs(inputs: readonly Input[]): void {
  const state = useLab.getState();
  if (isGuideAtWork(state)) return;
  const faults = Object.values(state.starts).flatMap(({ due }) => due.map(({ line }) => line));
  const isScheduled = ({ action }: Input) =>
    action.kind === 'chaos' && faults.includes(action.line);
  const own = inputs.findLast(
    (input) =>
      input.id > counted && input.action.kind !== 'answer' && isWork(input) && !isScheduled(input),
  );
  if (!own) return;
  counted = own.id;
  noteInput();
}

/** Keeps the inputs so far from counting as the learner's. */
export async function skipInputs(): Promise<void> {
  if (!host().can.rewind) return;
  counted = Infinity;
  try {
    await hostStarted();
    counted = (await host().saveRest(0, 0)).run.inputs.at(-1)?.id ?? 0;
  } catch {
    // A cluster that has failed is reported elsewhere.
  }
}

/** A branch uses the IDs of the inputs that it drops again, and only new input starts one. */
export const noteBranch = (): void => void (counted = 0);

/** Autosave calls this with the page's run, which gets a new ID when it is copied or rebuilt. */
export function followSavedRun({ id, nodes }: TabRun): void {
  const state = useLab.getState();
  const key = state.isTied && !state.awaitsRun && keyOf(state);
  const isFinished = !state.isLoading && state.reached >= state.lab.steps.length;
  const isMoved = saved !== undefined && saved.id !== id;
  const hasEnded = isFinished && saved?.isFinished === false;
  if (!state.isLoading && !state.awaitsRun) saved = { id, isFinished };
  if (!key || !(hasNewInput || isMoved || hasEnded)) return;
  hasNewInput = false;
  tieLab(key, { id, nodes, ...(isFinished && { isFinished }) });
}

/** Stores the furthest step. Going back doesn't lower it, but starting over or repeating a finished lab does. */
async function noteProgress({ lab, reached, done }: LabState): Promise<void> {
  // Already loaded, with the lab's text.
  const { stepToResume } = await import('../../../labs/texts.ts');
  const { id, steps } = lab;
  const record = readRecords()[id];
  const furthest = id === startedOver ? 0 : stepToResume(lab, record);
  startedOver = null;
  const step = steps[reached];
  if (step && reached >= furthest)
    noteLab(id, { step: reached, stepId: step.id, title: step.title, steps: steps.length });
  // Skipping to the end completes nothing. A finished lab keeps its date, on which practice depends.
  else if (!step && isThrough(lab, done) && !(record?.isDone && record.step === reached))
    noteLab(id, { step: reached, title: '', steps: steps.length, isDone: true });
}

const isGuideAtWork = (state: LabState) =>
  state.awaitsRun || state.preparation === 'runs' || isCatchingUp(state);

function isLearnersMove(state: LabState, before: LabState): boolean {
  if (state.lab !== before.lab || isBusy(before)) return false;
  const answers = ({ progress }: LabState) =>
    progress.answered.length + Object.keys(progress.first ?? {}).length;
  return (
    state.reached > Math.max(before.reached, openingStep(state.lab)) ||
    (state.progress.step === before.progress.step && answers(state) > answers(before))
  );
}

useLab.subscribe((state, before) => {
  if (isGuideAtWork(before) && !before.awaitsRun && !isGuideAtWork(state)) void skipInputs();
  if (isLearnersMove(state, before)) noteGuideInput();
  const hasMoved = !before.isTied || state.reached !== before.reached || state.lab !== before.lab;
  if (state.isTied && hasMoved && !state.isForeign && state.lab.steps.length > 0)
    void noteProgress(state);
});
