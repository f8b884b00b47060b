/** Records a student's work on the open lab: when each check passed, hints, time and errors. */
import {
  errorMessage,
  failingText,
  isComplete,
  recordWork,
  shortened,
} from '../../labs/class/index.ts';
import type { StepWork, WorkByStep } from '../../labs/class/index.ts';
import { failureOf } from '../../model/index.ts';
import { useShownHints } from '../guide/steps/Hints.tsx';
import { isCatchingUp, useLab, type LabState } from '../lab-state/lab-store.ts';
import { useWhy, whyHintsIn } from '../lab-state/why-store.ts';
import { useCluster } from '../state/cluster-store.ts';
import { typedFacts, typedLines, useCommands } from '../state/command-store.ts';

const TICK_MS = 2000;

export interface LabRecord {
  steps: WorkByStep;
  /** Called after each update of `steps`, even if nothing changed. */
  updated?(): void;
}

/** Returns the same record for as long as a lab stays open, or undefined for a lab that isn't recorded. */
type RecordOf = (state: LabState) => LabRecord | undefined;

let recordOf: RecordOf;
let open: LabRecord | undefined;
/** The start times of the commands whose errors have been recorded, or aren't the student's. */
const settled = new Set<number>();

/** Starts recording. A page calls this at most once. */
export function recordSteps(source: RecordOf): void {
  recordOf = source;
  useLab.subscribe(() => record());
  useShownHints.subscribe(() => record());
  useWhy.subscribe(() => record());
  useCommands.subscribe(noteErrors);
  setInterval(tick, TICK_MS);
  record();
}

/** Updates the record without waiting for a change in this tab. */
export const recordNow = (): void => record();

/** Records the answer to the open question on the screen. */
export function recordWritten(text: string): void {
  record(({ written }) => {
    // The latest edit wins, even if the one before it came from a computer with a faster clock.
    const at = Math.max(Date.now(), (written?.at ?? 0) + 1);
    return { written: { text, at, since: written?.since ?? at } };
  });
}

function tick(): void {
  const { lab, progress } = useLab.getState();
  record((work) => {
    const isWorking = !document.hidden && !isComplete(lab.steps[progress.step]!, work);
    return isWorking ? { seconds: work.seconds + TICK_MS / 1000 } : {};
  });
}

function noteErrors(): void {
  const state = useLab.getState();
  const { step } = state.progress;
  const since = open?.steps[step]?.startedAt ?? Infinity;
  for (const facts of typedFacts()) {
    // An error in the guide's own solution isn't the student's.
    if (isCatchingUp(state)) settled.add(facts.at);
    const failure = facts.at >= since && !settled.has(facts.at) && failureOf(facts);
    if (!failure) continue;
    settled.add(facts.at);
    // A real shell doesn't report the text of its lines.
    const text = failure.text || (typedLines().get(facts.id) ?? '');
    const message = errorMessage({ ...failure, text }, state.lab.steps[step]);
    const at = facts.endedAt ?? useCluster.getState().clock.now;
    if (message !== undefined) record(() => ({ error: { command: shortened(text), message, at } }));
  }
}

/** Updates the record. `change` applies to the step on the screen. */
function record(change?: (work: StepWork) => Partial<StepWork>): void {
  const state = useLab.getState();
  const { lab, progress } = state;
  if (state.awaitsRun || state.isLoading) return;
  const current = recordOf(state);
  if (current !== open) settled.clear();
  open = current;
  if (!open) return;
  // A look at the past doesn't change when a step started.
  const { clock, knownUntil } = useCluster.getState();
  const steps = { ...recordWork(open.steps, state, knownUntil ?? clock.now) };
  const work = steps[progress.step];
  if (work && !progress.finished) {
    const first = progress.results.findIndex(({ done }) => !done);
    const check = lab.steps[progress.step]!.checks[first];
    const failing = check && failingText(check, progress.results[first]!);
    const shown = useShownHints.getState();
    const step = lab.steps[progress.step];
    const hints = Math.max(work.hints, (shown.step === step ? shown.count : 0) + whyHintsIn(step));
    steps[progress.step] = { ...work, failing, hints, ...change?.(work) };
  }
  open.steps = steps;
  open.updated?.();
}
