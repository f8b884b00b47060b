export { DEMO_SENTENCES } from './demo-sentences.ts';
export { LOAD_SENTENCES } from './load-sentences.ts';
export { parseCondition, parseStatement, ALL_CONDITIONS } from './parse.ts';
export type { Reason, Statement } from './reason.ts';
export {
  aboutContainer,
  aboutService,
  count,
  SENTENCES,
  serviceNamed,
  tasksOf,
  unless,
  yes,
} from './sentences.ts';
export * from './view.ts';
export { CONDITIONS } from './wait-conditions.ts';
