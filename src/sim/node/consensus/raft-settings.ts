/** SwarmKit's settings for Raft. */
import type { RaftConfig } from '../../../cluster/raft/index.ts';
import type { SnapshotSettings } from '../../../cluster/swarm/index.ts';
import type { Runtime } from '../../../lib/base/index.ts';

export const TICK_US = 1_000_000;
/** After this many ticks without a leader, requests fail instead of waiting (swarmkit `lostQuorumTimeout`). */
export const LOST_QUORUM_TICKS = 10;
/** The default snapshot settings, from swarmkit's `DefaultRaftConfig`. */
export const SNAPSHOTS: SnapshotSettings = Object.freeze({ interval: 10_000, entriesKept: 500 });

export function raftConfig(raftId: string, runtime: Runtime): RaftConfig {
  return {
    id: raftId,
    electionTicks: 10,
    heartbeatTicks: 1,
    preVote: false,
    checkQuorum: true,
    maxBytesPerAppend: 65535,
    maxInflight: 256,
    forwardProposals: false,
    stepDownOnRemoval: false,
    random: runtime.random('raft'),
  };
}
