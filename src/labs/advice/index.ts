/** Entry point for the adviser, which the page loads on demand. */
export {
  adviceOn,
  adviceTexts,
  causeText,
  isAstray,
  isUrgent,
  objectsOf,
  undoneBy,
} from './advise.ts';
export type { Advice } from './advise.ts';
export { fixFor, needsTrial, type AdvisedFix } from './goal-fix.ts';
export { trialText } from './tip-words.ts';
