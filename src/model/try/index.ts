/** Failure testing of a user's stack. */
export {
  assumptionsOf,
  findingLines,
  groupsOf,
  hurts,
  otherServicesText,
  toneOf,
  type Group,
} from './groups';
export { reportHtml } from './html';
export { workerPool, workersFor } from './pool';
export type * from './report';
export { APP_START_US } from './timing';
export { todoOf } from './todo';
export { StackTrial } from './trial';
export { isWorse, VERDICTS } from './verdict';
export * from './words';
