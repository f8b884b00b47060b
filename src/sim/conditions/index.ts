export { DEMO_SENTENCES } from './demo-sentences';
export { parseCondition, ALL_CONDITIONS } from './parse';
export { SENTENCES, serviceNamed } from './sentences';
export * from './view';
export { CONDITIONS } from './wait-conditions';
