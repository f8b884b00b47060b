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
} from './protocol/class-list.ts';
export { printedError } from './older/printed-error.ts';
export { TraceSource } from './updates/trace-source.ts';
export { changeOfOlderEntry } from './older/entries.ts';
export * from './protocol/cluster-host.ts';
export { readContentPolicy, type ContentPolicy } from './platform/content-policy.ts';
export type { SimulatedHost } from './protocol/sim-host.ts';
export { MESSAGE_FILE_MB, MESSAGE_MAX_BYTES } from './protocol/messages.ts';
export type { FromCluster, RawUpdate, TerminalPurpose, ToCluster } from './protocol/messages.ts';
export { buildOf, onCurrentBuild } from './older/builds.ts';
export * from './protocol/fork-data.ts';
export type * from './protocol/drill-data.ts';
export type * from './protocol/sandbox-data.ts';
export { FlowControl } from './updates/flow-control.ts';
export { UpdateGate } from './updates/update-gate.ts';
export { ScreenSource } from './protocol/screens.ts';
export type { FromBackend } from './connections/socket-connection.ts';
// The loop's index would bring the demo player and the check sentences into the page's first script.
export { DEMOS, demoGroups, demoNamed } from '../sim/loop/demos/catalog.ts';
export {
  clusterFor,
  playCommand,
  setupCommand,
  type Beat,
  type Demo,
} from '../sim/loop/demos/demo.ts';
export { isSavedRun, tryParseRun, parseRun, serializeRun } from '../sim/loop/saved-run.ts';
export { startingWith } from '../sim/loop/scenario.ts';
export { stateAt } from './client/state-at.ts';
