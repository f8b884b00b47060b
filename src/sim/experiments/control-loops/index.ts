/** Small models of how three orchestrators handle the same failure with their default timers. */
import { KUBERNETES } from './kubernetes.ts';
import { MESOS } from './mesos.ts';
import { SWARM } from './swarm.ts';

export const ORCHESTRATORS = [SWARM, KUBERNETES, MESOS] as const;
export { FROM_MS, UNTIL_MS, simulateFailure, timeOf } from './outage.ts';
export type { Course, Failure, Orchestrator } from './outage.ts';
