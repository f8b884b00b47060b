/** The swarm section of `docker info` (moby `Cluster.Info`). */
import type { ClusterInfo, SwarmStatus } from '../../../api/index.ts';
import { ZERO_TIME } from '../store/index.ts';
import { toApiError, type Failure, type RpcReply } from '../rpc/index.ts';

export interface StatusReceiver {
  onSwarmStatus(status: SwarmStatus): void;
}

export class StatusRequest implements RpcReply {
  private readonly local: SwarmStatus;
  private readonly receiver: StatusReceiver;

  constructor(local: SwarmStatus, receiver: StatusReceiver) {
    this.local = local;
    this.receiver = receiver;
  }

  answered(value: unknown): void {
    const { nodes, managers, cluster } = value as {
      nodes: number;
      managers: number;
      cluster: ClusterInfo;
    };
    const counted = { ...this.local, Nodes: nodes, Managers: managers };
    this.receiver.onSwarmStatus({ ...counted, Cluster: cluster });
  }

  failed(error: Failure): void {
    const Error = toApiError(error).message;
    this.receiver.onSwarmStatus({ ...this.local, Error, Cluster: UNKNOWN_CLUSTER });
  }
}

/** Cluster info with Go's zero value in every field. The daemon shows it when the leader didn't respond. */
const UNKNOWN_CLUSTER = Object.freeze({
  ID: '',
  Version: {},
  CreatedAt: ZERO_TIME,
  UpdatedAt: ZERO_TIME,
  Spec: {
    Labels: null,
    Orchestration: {},
    Raft: { ElectionTick: 0, HeartbeatTick: 0 },
    Dispatcher: {},
    CAConfig: {},
    TaskDefaults: {},
    EncryptionConfig: { AutoLockManagers: false },
  },
  TLSInfo: {},
  RootRotationInProgress: false,
  DefaultAddrPool: null,
  SubnetSize: 0,
  DataPathPort: 0,
}) as unknown as ClusterInfo;
