export { parseConstraints } from './constraint.ts';
export { Scheduler } from './scheduler.ts';
