/** Entry point for the adviser, which the page loads on demand. */
export { adviceOn, adviceTexts, isUrgent, type Advice } from './advise';
export { fixFor, type AdvisedFix } from './goal-fix';
export { trialText } from './tip-words';
