/** Facts about a cluster, each derived once from what the host reports. */
export type { Subject } from './why/chain.ts';
export { faultsOnContainer, faultsOnLink } from './cluster/active-faults.ts';
export { dotsOf, type Dot } from './cluster/dots.ts';
export type * from './cluster/facts.ts';
export type * from './cluster/wait-facts.ts';
export { NOTHING_IN_FLIGHT } from './cluster/in-flight.ts';
export { NO_TIMERS, timersOn } from './cluster/timers.ts';
export {
  activeRole,
  isRunningNode,
  managerNamed,
  nodeNamed,
  nodeReference,
  openPorts,
  serviceWithId,
  taskWithId,
} from './cluster/find.ts';
export { groupBy, groupsOf } from './cluster/groups.ts';
export { isRunningManager, memberEntry } from './cluster/managers.ts';
export { modelOf } from './cluster/model.ts';
export { containerName, imageName, instructionOf } from './cluster/names.ts';
export { areLinked, linkBetween, reaches } from './cluster/network.ts';
export { obstaclesIn, type Obstacle } from './cluster/obstacles.ts';
export { resourcesOf, type ResourceFacts } from './cluster/resources.ts';
export { majorityOf, quorumOf } from './cluster/quorum.ts';
export * from './commands/entries.ts';
export * from './commands/entry-words.ts';
export * from './commands/facts.ts';
export type { Fork } from './scene/fork.ts';
export type * from './scene/facts.ts';
export { faultsAt, withFaults, type FaultHistory, type Faults } from './cluster/fault-history.ts';
export { withEvents } from './story/events.ts';
export type { Beat, ClusterEvent } from './story/facts.ts';
export { consequencesOf } from './cluster/consequences.ts';
export { isEqual } from './cluster/share.ts';
export { kindText, roleWord, stateWord } from './commands/terms.ts';
