export type {
  ClassCluster,
  ClassCpu,
  ClassList,
  ClassOnline,
  ClassRoster,
  EarlierCluster,
  HubPulls,
  KeptCluster,
  ListedStudent,
  Preload,
  RefusedName,
  StudentTerms,
} from './protocol/class-list';
export { printedError } from './older/printed-error';
export { TraceSource } from './updates/trace-source';
export { changeOfOlderEntry } from './older/entries';
export * from './protocol/cluster-host';
export { readContentPolicy, type ContentPolicy } from './platform/content-policy';
export type { SimulatedHost } from './protocol/sim-host';
export { MESSAGE_FILE_MB, MESSAGE_MAX_BYTES } from './protocol/messages';
export type { FromCluster, RawUpdate, TerminalPurpose, ToCluster } from './protocol/messages';
export { buildOf, onCurrentBuild } from './older/builds';
export * from './protocol/fork-data';
export type * from './protocol/sandbox-data';
export { FlowControl } from './updates/flow-control';
export { UpdateGate } from './updates/update-gate';
export { ScreenSource } from './protocol/screens';
export type { FromBackend } from './connections/socket-connection';
// The loop's index would bring the demo player and the check sentences into the page's first script.
export { DEMOS, demoGroups, demoNamed } from '../sim/loop/demos/catalog';
export {
  clusterFor,
  playCommand,
  setupCommand,
  type Beat,
  type Demo,
} from '../sim/loop/demos/demo';
export { isSavedRun, tryParseRun, parseRun, serializeRun } from '../sim/loop/saved-run';
export { startingWith } from '../sim/loop/scenario';
export { stateAt } from './client/state-at';
