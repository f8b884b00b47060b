/**
 * Entry point for classes: assignments, submissions, grading and the live protocol. See
 * docs/reference/file-formats.md.
 */
export * from './assigned-columns.ts';
export * from './assigned-lab.ts';
export * from './assignment.ts';
export * from './errors.ts';
export * from './every-term.ts';
export * from './exam.ts';
export { addedFaults, unaskedFaults, withFaults } from './exam-faults.ts';
export { CLASS_ANSWER, writtenQuestions } from './given-answers.ts';
export type { ClassAnswer, StudentAnswer } from './given-answers.ts';
export * from './grade.ts';
export * from './intake.ts';
export * from './lab-report.ts';
export * from './protocol.ts';
export * from './revision.ts';
export { beginningOf, scenarioOf } from './run-checks.ts';
export * from './reach.ts';
export * from './sheet.ts';
export * from './short-link.ts';
export * from '../released/digest.ts';
export { failingText, isComplete, NO_ANSWER, shortfallText, WRONG_ANSWER } from './shortfall.ts';
export * from './steady-socket.ts';
export * from './student-link.ts';
export * from './submission.ts';
export * from '../variants/terms.ts';
export * from './uploader.ts';
export * from '../variants/variation.ts';
export { hasSamples, withPrunedTranslations } from './without-solutions.ts';
export * from './work.ts';
export * from './work-runs.ts';
