/** Facts about a cluster, each derived once from what the host reports. */
export type { Subject } from './why/chain';
export { faultsOnContainer, faultsOnLink } from './cluster/active-faults';
export { dotsOf, type Dot } from './cluster/dots';
export type * from './cluster/facts';
export type * from './cluster/wait-facts';
export { NOTHING_IN_FLIGHT } from './cluster/in-flight';
export { NO_TIMERS, timersOn } from './cluster/timers';
export {
  activeRole,
  isRunningNode,
  managerNamed,
  nodeNamed,
  nodeReference,
  openPorts,
  serviceWithId,
  taskWithId,
} from './cluster/find';
export { groupBy, groupsOf } from './cluster/groups';
export { totalLoad } from './cluster/load';
export { isRunningManager, memberEntry } from './cluster/managers';
export { modelOf } from './cluster/model';
export { containerName, imageName, instructionOf } from './cluster/names';
export { areLinked, linkBetween, reaches } from './cluster/network';
export { obstaclesIn, type Obstacle } from './cluster/obstacles';
export { resourcesOf, type ResourceFacts } from './cluster/resources';
export { majorityOf, quorumOf } from './cluster/quorum';
export * from './commands/entries';
export * from './commands/entry-words';
export * from './commands/facts';
export type { Fork } from './scene/fork';
export type * from './scene/facts';
export { faultsAt, withFaults, type FaultHistory, type Faults } from './cluster/fault-history';
export { withEvents } from './story/events';
export type { Beat, ClusterEvent } from './story/facts';
export { consequencesOf } from './cluster/consequences';
export { isEqual } from './cluster/share';
export { kindText, roleWord, stateWord } from './commands/terms';
