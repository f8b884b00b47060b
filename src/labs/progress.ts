/**
 * A person's way through a lab: the current step, what the terminals printed since it began, and which
 * checks hold. Plain values in, plain values out; the page and the tests share it.
 */
import type { NodeScreen } from '../api';
import { NOT_YET, type LabView, type CheckResult } from './view';
import type { Lab, LabPart, LabStep } from './lab';

/** Places of the choices, or what was typed. */
export type GivenAnswer = readonly number[] | string;

export interface LabProgress {
  readonly step: number;
  /** Once a check held it counts, though the cluster moves on. */
  readonly results: readonly CheckResult[];
  readonly printed: Readonly<Record<string, string>>;
  /**
   * Places of the questions among the step's parts that were answered rightly, and of predictions that were
   * made.
   */
  readonly answered: readonly number[];
  /** Of those, by their places, so that they can be shown again. */
  readonly given?: Readonly<Record<number, GivenAnswer>>;
  readonly finished: boolean;
}

/** Kept of each node's output: enough for a long listing. */
const PRINTED_MAX = 20_000;

export function startLab(lab: Lab): LabProgress {
  return beginStep(lab, 0);
}

function beginStep(lab: Lab, step: number): LabProgress {
  const results = (lab.steps[step]?.checks ?? []).map(() => NOT_YET);
  return { step, results, printed: {}, answered: [], finished: step >= lab.steps.length };
}

/** A terminal of `node` printed something. */
export function notePrinted(progress: LabProgress, node: string, text: string): LabProgress {
  const before = progress.printed[node] ?? '';
  const after = (before + stripControls(text)).slice(-PRINTED_MAX);
  return { ...progress, printed: { ...progress.printed, [node]: after } };
}

/** Looks at the cluster again. Identical progress is returned as the same object. */
export function evaluateStep(
  lab: Lab,
  progress: LabProgress,
  screens: Readonly<Record<string, NodeScreen>>,
  scripts: Readonly<Record<string, number>> = {},
): LabProgress {
  const step = lab.steps[progress.step];
  if (!step) return progress;
  const view: LabView = { screens, printed: progress.printed, scripts };
  let changed = false;
  const results = step.checks.map((check, i) => {
    const before = progress.results[i];
    if (before?.done && !before.isUnsure) return before;
    const now = check.evaluate(view);
    if (before?.done && now.done) {
      changed = true;
      return { ...now, isUnsure: false };
    }
    if (before && before.done === now.done && before.progress === now.progress) return before;
    changed = true;
    return now;
  });
  return changed ? { ...progress, results } : progress;
}

/** What there was to do is done; a step that only tells something is done at once. */
export function stepDone({ parts }: LabStep, { results, answered }: LabProgress): boolean {
  const isOpen = (part: LabPart, i: number) => 'question' in part && !answered.includes(i);
  return results.every(({ done }) => done) && !parts.some(isOpen);
}

/**
 * Whether somebody at a lab's end has done it and not only skipped there: the checks of its last step held, or half of
 * its steps are `done`.
 */
export function isThrough({ steps }: Lab, done: readonly number[]): boolean {
  const hasEnded = done.includes(steps.length - 1) && steps.at(-1)!.checks.length > 0;
  return hasEnded || 2 * done.length >= steps.length;
}

/** Place of the words behind the command of a prediction that is still to be made: they give it away. */
export function spoilers({ parts }: LabStep, { answered }: LabProgress): number[] {
  let isAsked = false;
  return parts.flatMap(({ kind }, i) => {
    if (kind === 'prediction') isAsked = !answered.includes(i);
    if (kind !== 'prose' || !isAsked || parts[i - 1]!.kind !== 'command') return [];
    isAsked = false;
    return i;
  });
}

/** The question at that place of the step was answered. */
export function answerPart(progress: LabProgress, part: number, answer?: GivenAnswer): LabProgress {
  if (progress.answered.includes(part)) return progress;
  const given = { ...progress.given, ...(answer === undefined ? {} : { [part]: answer }) };
  return { ...progress, answered: [...progress.answered, part], given };
}

export function nextStep(lab: Lab, progress: LabProgress): LabProgress {
  return beginStep(lab, progress.step + 1);
}

/** Goes to any step, forwards or back. */
export function goToStep(lab: Lab, step: number): LabProgress {
  return beginStep(lab, Math.max(0, Math.min(step, lab.steps.length - 1)));
}

/** Text without the terminal's control sequences. */
export function stripControls(text: string): string {
  return text.replace(
    /\u001b\[[0-9;?]*[A-Za-z]|\u001b\][^\u0007]*\u0007|\u001b[78]|\u001b[()=>].?/g,
    '',
  );
}
