export { ConstraintEnforcer } from './constraint-enforcer.ts';
export { GlobalOrchestrator } from './global.ts';
export { JobsOrchestrator } from './jobs.ts';
export { ReplicatedOrchestrator } from './replicated.ts';
export { TaskReaper } from './task-reaper.ts';
export { isTaskDirty } from './tasks.ts';
