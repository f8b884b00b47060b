export { describeRaft } from './describe.ts';
export * from './message.ts';
export * from './node.ts';
export * from './quorum.ts';
export { EMPTY_SNAPSHOT, Raft } from './raft.ts';
export type { HardState, RaftConfig, StoredState } from './raft.ts';
