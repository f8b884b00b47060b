export type {
  ClassCluster,
  ClassCpu,
  ClassList,
  ClassRoster,
  ListedStudent,
  StudentTerms,
} from './class-list';
export { printedError } from './older/printed-error';
export { TraceSource } from './trace-source';
export { changeOfOlderEntry } from './older/entries';
export * from './cluster-host';
export { readContentPolicy } from './content-policy';
export type { SimulatedHost } from './sim-host';
export { MESSAGE_FILE_MB, MESSAGE_MAX_BYTES } from './messages';
export type { FromCluster, RawUpdate, TerminalPurpose, ToCluster } from './messages';
export { machinesOf, onTodaysMachines } from './machines';
export * from './fork-data';
export type * from './sandbox-data';
export { FlowControl } from './flow-control';
export { UpdateGate } from './update-gate';
export { ScreenSource } from './screens';
export type { FromBackend } from './socket-connection';
// The loop's index would bring the demo player and the check sentences into the page's first script.
export { DEMOS, demoGroups, demoNamed } from '../sim/loop/demos/catalog';
export {
  clusterFor,
  playCommand,
  setupCommand,
  type Beat,
  type Demo,
} from '../sim/loop/demos/demo';
export { isSavedRun, tryParseRun, parseRun, serialiseRun } from '../sim/loop/saved-run';
export { startingWith } from '../sim/loop/scenario';
export { stateAt } from './state-at';
