/**
 * The leader's components in startup order (swarmkit `manager.Manager.becomeLeader`): agent connections,
 * dispatcher, log broker, allocator, scheduler, constraint enforcer, task reaper, the replicated, jobs and
 * global orchestrators, and root rotation. The CA server and the role manager are in cluster/.
 */
import { Agent } from './agent';
import { Allocator } from './allocator';
import { RootRotation } from './ca';
import { AgentStreams, Dispatcher } from './dispatcher';
import type { LeaderComponentConstructor, NodeAgentConstructor } from './leader';
import { LogBroker } from './logbroker';
import {
  ConstraintEnforcer,
  GlobalOrchestrator,
  JobsOrchestrator,
  ReplicatedOrchestrator,
  TaskReaper,
} from './orchestrator';
import { Scheduler } from './scheduler';

export const LEADER_COMPONENTS: readonly LeaderComponentConstructor[] = [
  AgentStreams,
  Dispatcher,
  LogBroker,
  Allocator,
  Scheduler,
  ConstraintEnforcer,
  TaskReaper,
  ReplicatedOrchestrator,
  JobsOrchestrator,
  GlobalOrchestrator,
  RootRotation,
];

/** The agent that every node runs. */
export const NODE_AGENT: NodeAgentConstructor | undefined = Agent;
