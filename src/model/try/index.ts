/** Failure testing of a user's stack. */
export {
  assumptionsOf,
  findingLines,
  groupsOf,
  hurts,
  otherServicesText,
  toneOf,
  type Group,
} from './groups.ts';
export { reportHtml } from './html.ts';
export { workerPool, workersFor } from './pool.ts';
export type * from './report.ts';
export { APP_START_US } from './timing.ts';
export { todoOf } from './todo.ts';
export { StackTrial } from './trial.ts';
export { isWorse, VERDICTS } from './verdict.ts';
export * from './words.ts';
