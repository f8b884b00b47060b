export { replicasOf, type StoreGoal, type StorePromise } from './goal.ts';
export { witnessesOf } from './relevance.ts';
export * from './search.ts';
export { trialText } from './trial-text.ts';
export { noFailureText, problemText, syncUntestedText, violationText } from './words.ts';
