/** The rules for a step to count, and the reasons why it doesn't. The student's page and the grader share them. */
import { english, inEnglish, t, translatedClauses } from '../../i18n/index.ts';
import { NOT_YET, type CheckResult } from '../../sim/conditions/view.ts';
import { goalOf, reasonText } from '../translation/check-words.ts';
import type { Check, LabStep } from '../lab/lab.ts';
import { shortened, writtenIn, type StepWork } from './work.ts';

export const WRONG_ANSWER = english`The answer to a question is wrong`;
export const NO_ANSWER = english`A question is unanswered`;
export const AFTER_FAULT = english`A goal was met after a fault that no task asked for`;
export const NO_SETUP = english`The run lacks this step’s setup`;
const UNSOLVED = english`The puzzle isn’t solved`;

/** The saved reasons that state a failure. Any other starts with a goal, which alone would read as a success. */
const FAILURES = new Set([WRONG_ANSWER, NO_ANSWER, AFTER_FAULT, NO_SETUP, UNSOLVED]);

/** A saved reason as it is shown. `text` is its translation. */
export const shortfallText = (saved: string, text = translatedClauses(saved)): string =>
  FAILURES.has(saved) ? text : t`Goal not met: ${text}`;

/** The saved description of a failing check: its goal, followed by what is still missing. */
export const failingText = (check: Check, result: CheckResult): string =>
  shortened(inEnglish(() => [goalOf(check), reasonText(result)].filter(Boolean).join(': ')));

export interface Shortfall {
  readonly kind: 'goal' | 'puzzle' | 'question' | 'prediction';
  readonly text: string;
}

/** The work that a step still needs. A prediction is needed only if the step has nothing else to grade. */
export function shortfallsOf({ checks, parts }: LabStep, work: StepWork): Shortfall[] {
  const unmet = checks.find((_, i) => typeof work.passedAt[i] !== 'number');
  const needsPredictions = checks.length === 0 && !parts.some(({ kind }) => kind === 'question');
  const open = parts.flatMap((part, i): Shortfall | [] => {
    if (part.kind === 'open') return writtenIn(work) ? [] : { kind: 'question', text: NO_ANSWER };
    const answer = work.answers[i];
    if (!('question' in part) || answer?.given !== undefined) return [];
    if (part.kind === 'prediction')
      return needsPredictions ? { kind: 'prediction', text: NO_ANSWER } : [];
    if (part.question.puzzle) return { kind: 'puzzle', text: UNSOLVED };
    return { kind: 'question', text: answer ? WRONG_ANSWER : NO_ANSWER };
  });
  if (!unmet) return open;
  return [{ kind: 'goal', text: work.failing ?? failingText(unmet, NOT_YET) }, ...open];
}

export const isComplete = (step: LabStep, work: StepWork): boolean =>
  shortfallsOf(step, work).length === 0;
