/**
 * A node's on-disk state under /var/lib/docker/swarm: its certificate (ID and role), the managers it knows, its
 * addresses and its unlock key. Models `docker-state.json`, `state.json` and the certificates directory. Unlike
 * on a real disk, these writes are durable immediately. The Raft directory, where a crash can lose unfinished
 * writes, is modeled in node/consensus.
 */
import type { NodeAvailability, NodeRole, SwarmFolderXray } from '../../../api/index.ts';
import type { Remote, TaskStorage } from '../leader.ts';
import type { StoredRootCa, StoredTask } from '../store/index.ts';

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
  /** The manager that the node joined through; '' or undefined if it created the swarm. */
  joinAddress?: string;
  /** Whether the advertised address was detected, in which case it is detected again on another host. */
  isDetected?: boolean;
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
  /** The key of the Raft files, if it was read from the key file. */
  raftKey?: string;
  /** The certificates aren't from the CA in this manager's store, so no other manager accepts it. */
  isStranger?: boolean;
}

/** The swarm state that a node keeps on disk: its identity and its assigned tasks. */
export class SwarmDisk implements TaskStorage {
  identity: NodeIdentity | undefined;
  /** An identity without `docker-state.json`, which the next `swarm init` or `swarm join` resumes. */
  dormant: NodeIdentity | undefined;
  /** The problem that the daemon last found in the swarm folder. */
  fault: SwarmFolderXray | undefined;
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
    this.identity = this.dormant = this.fault = undefined;
    this.tasks.clear();
  }
}
