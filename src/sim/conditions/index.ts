export { DEMO_SENTENCES } from './demo-sentences';
export { LOAD_SENTENCES } from './load-sentences';
export { parseCondition, parseStatement, ALL_CONDITIONS } from './parse';
export type { Reason, Statement } from './reason';
export {
  aboutContainer,
  aboutService,
  count,
  SENTENCES,
  serviceNamed,
  tasksOf,
  unless,
  yes,
} from './sentences';
export * from './view';
export { CONDITIONS } from './wait-conditions';
