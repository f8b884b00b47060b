export { replicasOf, type StoreGoal, type StorePromise } from './goal';
export { witnessesOf } from './relevance';
export * from './search';
export { trialText } from './trial-text';
export { noFailureText, problemText, violationText } from './words';
