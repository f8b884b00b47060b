/** Small models of how three orchestrators handle the same failure with their default timers. */
import { KUBERNETES } from './kubernetes';
import { MESOS } from './mesos';
import { SWARM } from './swarm';

export const ORCHESTRATORS = [SWARM, KUBERNETES, MESOS] as const;
export { FROM_MS, UNTIL_MS, simulateFailure, timeOf } from './outage';
export type { Course, Failure, Orchestrator } from './outage';
