/** Keeps the answers to open questions in a student's work, so that they are handed in with it. */
import type { Assignment } from '../../../labs/class/index.ts';
import type { AnswerPlace } from '../../lab-state/written-store.ts';
import { recordWritten } from '../record-steps.ts';
import { hasUnstored } from './record-storage.ts';
import type { TabWork } from './tab-work.ts';

export function answerPlace(assignment: Assignment, work: TabWork, step: number): AnswerPlace {
  const isCounted = assignment.labs[work.terms.part]!.counted.includes(step);
  const status = isCounted ? 'handed-in' : 'not-counted';
  return {
    text: work.steps[step]?.written?.text ?? '',
    status: hasUnstored() ? 'unsaved' : assignment.showsSamples ? 'saved' : status,
    save: recordWritten,
  };
}
