/**
 * A learner's progress through a lab: the current step, the terminal output since it started, and which
 * checks pass. Pure functions on plain values, shared by the page and the tests.
 */
import type { NodeScreen } from '../api';
import { NOT_YET, type LabView, type CheckResult } from './view';
import type { Lab, LabPart, LabStep } from './lab';

/** Indexes of the picked choices, or the typed text. */
export type GivenAnswer = readonly number[] | string;

export interface LabProgress {
  readonly step: number;
  /** A check stays passed even if the cluster changes afterward. */
  readonly results: readonly CheckResult[];
  readonly printed: Readonly<Record<string, string>>;
  /**
   * Indexes into the step's list of content blocks (`parts`): the questions that the learner answered
   * correctly, and the predictions that the learner made.
   */
  readonly answered: readonly number[];
  /**
   * The learner's answers, keyed by the question's index in the step's content, so that they can be shown
   * again.
   */
  readonly given?: Readonly<Record<number, GivenAnswer>>;
  readonly finished: boolean;
}

/** Amount of output kept per node: enough for a long listing. */
const PRINTED_MAX = 20_000;

export function startLab(lab: Lab): LabProgress {
  return beginStep(lab, 0);
}

function beginStep(lab: Lab, step: number): LabProgress {
  const results = (lab.steps[step]?.checks ?? []).map(() => NOT_YET);
  return { step, results, printed: {}, answered: [], finished: step >= lab.steps.length };
}

/** Records output from a terminal on `node`. */
export function notePrinted(progress: LabProgress, node: string, text: string): LabProgress {
  const before = progress.printed[node] ?? '';
  const after = (before + stripControls(text)).slice(-PRINTED_MAX);
  return { ...progress, printed: { ...progress.printed, [node]: after } };
}

/** Reevaluates the checks against the cluster. Returns the same object if nothing changed. */
export function evaluateStep(
  lab: Lab,
  progress: LabProgress,
  screens: Readonly<Record<string, NodeScreen>>,
  scripts: Readonly<Record<string, number>> = {},
  requests?: LabView['requests'],
): LabProgress {
  const step = lab.steps[progress.step];
  if (!step) return progress;
  const view: LabView = { screens, printed: progress.printed, scripts, requests };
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

/**
 * Whether a lab step's checks have passed and its questions are answered. A step with neither is always done.
 */
export function stepDone({ parts }: LabStep, { results, answered }: LabProgress): boolean {
  const isOpen = (part: LabPart, i: number) => 'question' in part && !answered.includes(i);
  return results.every(({ done }) => done) && !parts.some(isOpen);
}

/**
 * Whether a learner at the end of a lab completed it rather than skipping ahead: the last step's checks
 * passed, or half of the steps are `done`.
 */
export function isThrough({ steps }: Lab, done: readonly number[]): boolean {
  const hasEnded = done.includes(steps.length - 1) && steps.at(-1)!.checks.length > 0;
  return hasEnded || 2 * done.length >= steps.length;
}

/**
 * Returns the indexes of a step's content blocks that would give away the answer to a prediction question
 * that the learner hasn't answered yet. For each question, that is the prose right after its command.
 */
export function spoilers({ parts }: LabStep, { answered }: LabProgress): number[] {
  let isAsked = false;
  return parts.flatMap(({ kind }, i) => {
    if (kind === 'prediction') isAsked = !answered.includes(i);
    if (kind !== 'prose' || !isAsked || parts[i - 1]!.kind !== 'command') return [];
    isAsked = false;
    return i;
  });
}

/** Records an answer to the question at this index in the step. */
export function answerPart(progress: LabProgress, part: number, answer?: GivenAnswer): LabProgress {
  if (progress.answered.includes(part)) return progress;
  const given = { ...progress.given, ...(answer === undefined ? {} : { [part]: answer }) };
  return { ...progress, answered: [...progress.answered, part], given };
}

export function nextStep(lab: Lab, progress: LabProgress): LabProgress {
  return beginStep(lab, progress.step + 1);
}

/** Jumps to any step of the lab, forward or back. */
export function goToStep(lab: Lab, step: number): LabProgress {
  return beginStep(lab, Math.max(0, Math.min(step, lab.steps.length - 1)));
}

/** Strips terminal control sequences from text. */
export function stripControls(text: string): string {
  return text.replace(
    /\u001b\[[0-9;?]*[A-Za-z]|\u001b\][^\u0007]*\u0007|\u001b[78]|\u001b[()=>].?/g,
    '',
  );
}
