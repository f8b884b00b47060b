/** Explanations of failures. A separate entry point, so that the page loads it on demand. */
export * from './chain.ts';
export { canTryFixes, tryFixes, type TriedFix } from './try-fix.ts';
export { costTexts, harmBetween, harmTexts, isLoss, warningOf } from './harm.ts';
export { ErrorWatch } from './error-watch.ts';
export { readVitals } from './vitals.ts';
export { explain } from './explain.ts';
export { withExperiment, withoutFaults } from './experiment.ts';
export type { Source } from './inquiry.ts';
export { factText, linkText, relationText } from './words.ts';
export { parseSubject, VERDICT_TEXT } from './subject.ts';
export { callsOn, sourceOn } from './source-on.ts';
export { savedFact, type SavedFact } from './saved.ts';
export { focusOf } from './focus.ts';
