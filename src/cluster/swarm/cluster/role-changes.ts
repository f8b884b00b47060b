/**
 * Promotion and demotion of a running node (swarmkit `node/node.go` superviseManager, `ca/renewer.go`). When
 * its role changes, the node renews its certificate, then joins or leaves the Raft cluster.
 *
 * Known difference: the node sends these requests to any manager. A real node sends them to the manager that
 * it joined through, until its daemon restarts.
 */
import { type ApiRefusal, recordEvidence, type NodeRole } from '../../../api/index.ts';
import type { Runtime, TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import type { IssuedCertificate } from '../ca/index.ts';
import { toApiError, type Failure, type RpcHub, type RpcReply } from '../rpc/index.ts';
import type { JoinedRaft } from './manager.ts';

const RENEW_RETRY_US = 2_000_000;
const JOIN_RETRY_US = 1_000_000;
/** swarmkit's `reqTimeout` for a join: 5 s plus two election timeouts. */
const JOIN_TIMEOUT_US = 25_000_000;
/** moby's `initialReconnectDelay`, which doubles with each restart, and `maxReconnectDelay`. */
const RESTART_US = 100_000;
const RESTART_MAX_US = 30_000_000;
const RENEW_TIMEOUT_US = 5_000_000;
/**
 * How long a manager that was removed from Raft waits to learn its new role (swarmkit's `roleChangeTimeout`). It
 * waits once for the dispatcher session to report the role, and once more after renewing its certificate. If it
 * still isn't a worker, it assumes that it was promoted again.
 */
const ROLE_CHANGE_TIMEOUT_US = 16_000_000;

export interface RoleOwner {
  readonly runtime: Runtime;
  readonly hub: RpcHub;
  readonly nodeId: string;
  readonly advertiseAddress: string;
  readonly isManager: boolean;
  readonly isExpired: boolean;
  /** Another manager that this node can send requests to; undefined if none is known. */
  otherManager(): string | undefined;
  /**
   * `certificateRequest` returns the public key for the next certificate. `certificateIssued` receives the
   * certificate that a manager issued for it.
   */
  certificateRequest(): string;
  certificateIssued(issued: IssuedCertificate): void;
  roleRenewed(role: NodeRole): void;
  joinedRaft(joined: JoinedRaft): void;
  raftJoinFailed(error: Failure): void;
  restart(): void;
}

export class RoleChanges implements Wakeable {
  readonly owner: RoleOwner;
  private renewal: Renewal | undefined;
  private join: RaftJoin | undefined;
  private waiting: TimerHandle | undefined;
  private restartUs = RESTART_US;
  private removed = false;
  private stopped = false;

  constructor(owner: RoleOwner) {
    this.owner = owner;
  }

  /**
   * Renews the node's certificate. Called when the role in the certificate differs from the role in the node
   * object.
   */
  renew(): void {
    if (this.renewal || this.stopped) return;
    this.renewal = new Renewal(this);
    this.renewal.begin();
  }

  /** Asks a manager to add this node to the Raft cluster, retrying until one does or can't call back. */
  joinRaft(): void {
    if (this.join || this.stopped) return;
    this.join = new RaftJoin(this);
    this.join.begin();
  }

  get isJoining(): boolean {
    return this.join !== undefined;
  }

  /**
   * After this node is removed from Raft, waits for the dispatcher session to deliver its new role. If no
   * role arrives in time, the node renews its certificate.
   */
  waitForRole(): void {
    this.removed = true;
    this.setRoleTimer('role');
  }

  private setRoleTimer(tag: string): void {
    const { runtime } = this.owner;
    runtime.cancelTimer(this.waiting);
    this.waiting = runtime.setTimer(ROLE_CHANGE_TIMEOUT_US, this, tag);
  }

  stopJoining(): void {
    this.join = undefined;
    this.owner.runtime.cancelTimer(this.waiting);
  }

  stop(): void {
    this.stopped = true;
    this.stopJoining();
    this.renewal = undefined;
  }

  wake(tag: string, data: unknown): void {
    if (this.stopped) return;
    if (tag === 'restart') this.owner.restart();
    else if (tag === 'role') {
      this.setRoleTimer('rejoin');
      this.renew();
    } else if (tag === 'rejoin') {
      this.removed = false;
      this.joinRaft();
    }
    if (tag === 'renew' && data === this.renewal) this.renewal?.begin();
    else if (tag === 'join' && data === this.join) this.join?.begin();
  }

  renewed(from: Renewal, issued: IssuedCertificate): void {
    if (this.renewal !== from) return;
    this.renewal = undefined;
    const { role } = issued;
    this.owner.certificateIssued(issued);
    // The node was removed from Raft, but its new certificate still says manager. Wait for the role change
    // timeout, after which the node assumes that it was promoted again.
    if (role === 'manager' && this.removed) return;
    this.removed = false;
    this.owner.runtime.cancelTimer(this.waiting);
    this.owner.roleRenewed(role);
  }
  renewalFailed(from: Renewal): void {
    if (this.renewal === from) this.owner.runtime.setTimer(RENEW_RETRY_US, this, 'renew', from);
  }
  joined(from: RaftJoin, joined: JoinedRaft): void {
    if (this.join !== from) return;
    this.join = undefined;
    this.owner.joinedRaft(joined);
  }
  joinFailed(from: RaftJoin, error?: ApiRefusal): void {
    if (this.join !== from) return;
    const { runtime, advertiseAddress: remote } = this.owner;
    if (error?.refusal.rule !== 'no-callback')
      return void runtime.setTimer(JOIN_RETRY_US, this, 'join', from);
    this.join = undefined;
    recordEvidence(runtime, { kind: 'join-failed', why: 'no-callback', remote });
    const message = `manager stopped: can't initialize raft node: ${error.message}`;
    this.owner.raftJoinFailed({ ...error, message });
    if (this.stopped) return;
    this.restartUs = Math.min(2 * this.restartUs, RESTART_MAX_US);
    runtime.log('warning', `Restarting swarm in ${(this.restartUs / 1e6).toFixed(2)} seconds`);
    runtime.setTimer(this.restartUs, this, 'restart');
  }
}

class Renewal implements RpcReply {
  private readonly changes: RoleChanges;

  constructor(changes: RoleChanges) {
    this.changes = changes;
  }
  begin(): void {
    const { hub, nodeId } = this.changes.owner;
    const { owner } = this.changes;
    // A swarm's only manager is its own certificate authority.
    const own = owner.isManager ? owner.advertiseAddress : undefined;
    // Renew an expired certificate through this node's own manager, whose local socket needs no certificate. Other
    // managers would reject the connection.
    const remote = owner.isExpired ? own : (owner.otherManager() ?? own);
    if (remote === undefined) return this.changes.renewalFailed(this);
    const publicKey = this.changes.owner.certificateRequest();
    hub.call(remote, 'ca.renew', { nodeId, publicKey }, RENEW_TIMEOUT_US, this);
  }
  answered(value: unknown): void {
    this.changes.renewed(this, value as IssuedCertificate);
  }
  failed(error: Failure): void {
    const fields = { error: toApiError(error).message, module: 'node/tls' };
    this.changes.owner.runtime.log('error', 'failed to renew the certificate', fields);
    this.changes.renewalFailed(this);
  }
}

class RaftJoin implements RpcReply {
  private readonly changes: RoleChanges;

  constructor(changes: RoleChanges) {
    this.changes = changes;
  }
  begin(): void {
    const { hub, nodeId, advertiseAddress } = this.changes.owner;
    const remote = this.changes.owner.otherManager();
    if (remote === undefined) return this.changes.joinFailed(this);
    const body = { nodeId, address: advertiseAddress };
    hub.call(remote, 'raft.join', body, JOIN_TIMEOUT_US, this);
  }
  answered(value: unknown): void {
    this.changes.joined(this, value as JoinedRaft);
  }
  failed(error: Failure): void {
    this.changes.joinFailed(this, toApiError(error));
  }
}
