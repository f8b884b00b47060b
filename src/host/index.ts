export type {
  ClassCluster,
  ClassList,
  ClassRoster,
  ListedStudent,
  StudentTerms,
} from './class-list';
export * from './cluster-host';
export type { ExecAnswer, ExecRequest, SimulatedHost } from './sim-host';
export { MESSAGE_FILE_MB, MESSAGE_MAX_BYTES } from './messages';
export type { ClusterControl, FromCluster, RawUpdate, ToCluster } from './messages';
export { machinesOf, onTodaysMachines } from './machines';
export { FlowControl } from './flow-control';
export { ScreenSource } from './screens';
export type { FromBackend, ToBackend } from './socket-connection';
export {
  DEMO_GROUPS,
  isSavedRun,
  judgeRun,
  parseRun,
  serialiseRun,
  type Demonstration,
} from '../sim/loop';
