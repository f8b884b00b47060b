/**
 * The leader's components in startup order (swarmkit `manager.Manager.becomeLeader`): agent connections,
 * dispatcher, log broker, allocator, scheduler, constraint enforcer, task reaper, the replicated, jobs and
 * global orchestrators, and root rotation. The CA server and the role manager are in cluster/.
 */
import { Agent } from './agent/index.ts';
import { Allocator } from './allocator/index.ts';
import { RootRotation } from './ca/index.ts';
import { AgentStreams, Dispatcher } from './dispatcher/index.ts';
import type { LeaderComponentConstructor, NodeAgentConstructor } from './leader.ts';
import { LogBroker } from './logbroker/index.ts';
import {
  ConstraintEnforcer,
  GlobalOrchestrator,
  JobsOrchestrator,
  ReplicatedOrchestrator,
  TaskReaper,
} from './orchestrator/index.ts';
import { Scheduler } from './scheduler/index.ts';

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
