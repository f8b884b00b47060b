/** Keeps the answers to open questions in a student's work, so that they are handed in with it. */
import type { Assignment } from '../../../labs/class';
import type { AnswerPlace } from '../../lab-state/written-store';
import { recordWritten } from '../record-steps';
import { hasUnstored } from './record-storage';
import type { TabWork } from './tab-work';

export function answerPlace(assignment: Assignment, work: TabWork, step: number): AnswerPlace {
  const isCounted = assignment.labs[work.terms.part]!.counted.includes(step);
  const status = isCounted ? 'handed-in' : 'not-counted';
  return {
    text: work.steps[step]?.written?.text ?? '',
    status: hasUnstored() ? 'unsaved' : assignment.showsSamples ? 'saved' : status,
    save: recordWritten,
  };
}
