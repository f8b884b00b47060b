/**
 * A node's on-disk state under /var/lib/docker/swarm: its certificate (ID and role), the managers it knows, its
 * addresses and its unlock key. Models `docker-state.json`, `state.json` and the certificates directory. Unlike
 * on a real disk, these writes are durable immediately. The Raft directory, where a crash can lose unfinished
 * writes, is modeled in node/consensus.
 */
import type { NodeAvailability, NodeRole } from '../../../api';
import type { Remote, TaskStorage } from '../leader';
import type { StoredRootCa, StoredTask } from '../store';

export interface NodeCertificate {
  readonly pem: string;
  readonly keyPem: string;
  /** The signing root's subject and key, as in `TLSInfo`. */
  readonly issuerSubject: string;
  readonly issuerPublicKey: string;
}

export interface OwnAddresses {
  /** The address that the node advertised to the others, such as "192.168.0.11:2377". */
  advertiseAddress: string;
  listenAddress: string;
  /** The address for overlay traffic, if `--data-path-addr` gave one. */
  dataPathAddress?: string;
}

export interface NodeIdentity extends OwnAddresses {
  nodeId: string;
  /** The role in the node's current certificate. */
  role: NodeRole;
  availability: NodeAvailability;
  remotes: readonly Remote[];
  /** The public part of the root CA, in text form. */
  root: Pick<StoredRootCa, 'CACert' | 'CACertHash' | 'IssuerSubject' | 'IssuerPublicKey'>;
  /** The node's certificate; undefined until a manager has signed one. */
  certificate?: NodeCertificate;
  /** The unlock key. If not empty, the manager's keys are encrypted with it and the node starts locked. */
  unlockKey: string;
}

/** The swarm state that a node keeps on disk: its identity and its assigned tasks. */
export class SwarmDisk implements TaskStorage {
  identity: NodeIdentity | undefined;
  /** The agent's tasks (swarmkit `agent/storage.go`). */
  private readonly tasks = new Map<string, StoredTask>();

  load(): readonly StoredTask[] {
    return [...this.tasks.values()];
  }
  put(task: StoredTask): void {
    this.tasks.set(task.ID, task);
  }
  remove(taskId: string): void {
    this.tasks.delete(taskId);
  }

  /** Erases the node's swarm identity and stored tasks when it leaves the swarm. */
  erase(): void {
    this.identity = undefined;
    this.tasks.clear();
  }
}
