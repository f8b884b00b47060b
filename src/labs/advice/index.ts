/** Entry point for the adviser, which the page loads on demand. */
export { adviceOn, adviceTexts, causeText, isUrgent, objectsOf, type Advice } from './advise';
export { fixFor, needsTrial, type AdvisedFix } from './goal-fix';
export { trialText } from './tip-words';
