/** Explanations of failures. A separate entry point, so that the page loads it on demand. */
export * from './chain';
export { canTryFixes, tryFixes, type TriedFix } from './try-fix';
export { costTexts, harmBetween, harmTexts, isLoss, warningOf } from './harm';
export { ErrorWatch } from './error-watch';
export { readVitals } from './vitals';
export { explain } from './explain';
export type { Source } from './inquiry';
export { factText, linkText, relationText } from './words';
export { parseSubject, VERDICT_TEXT } from './subject';
export { sourceOn } from './source-on';
export { savedFact, type SavedFact } from './saved';
export { focusOf } from './focus';
