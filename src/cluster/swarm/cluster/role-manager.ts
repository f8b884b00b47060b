/**
 * The leader's role manager, which reconciles each node's role with its desired role (swarmkit
 * `manager/role_manager.go`). A promotion only changes the role in the store, and the node then renews its
 * certificate. A demotion first removes the node from the Raft cluster, and changes the role on a later pass.
 * Nodes that were deleted from the store are also removed from the Raft cluster.
 */
import type { TimerHandle, Wakeable } from '../../../lib/base/index.ts';
import type { LeaderComponent, ManagerContext } from '../leader.ts';
import type { Consensus, ConsensusReply } from '../seams.ts';
import type {
  RpcError,
  StoreEvent,
  StoreListener,
  Transaction,
  WriteView,
} from '../store/index.ts';

const RETRY_US = 5_000_000;
/**
 * How long a new leader waits before it reconciles roles, as measured on real Docker. A demoted leader is
 * removed by its successor, so it keeps responding as a manager for this long.
 */
const START_US = 300_000;

export class RoleManager implements LeaderComponent, StoreListener, Wakeable, ConsensusReply {
  private readonly context: ManagerContext;
  private readonly consensus: Consensus;
  readonly name = 'rolemanager';
  private timer: TimerHandle | undefined;
  private begun = false;
  private stopped = false;
  private readonly removing = new Set<string>();

  constructor(context: ManagerContext, consensus: Consensus) {
    this.context = context;
    this.consensus = consensus;
  }

  start(): void {
    this.context.store.listen(this);
    this.timer = this.context.runtime.setTimer(START_US, this, 'start');
  }

  stop(): void {
    this.stopped = true;
    this.context.store.unlisten(this);
    this.context.runtime.cancelTimer(this.timer);
  }

  onStoreEvents(events: readonly StoreEvent[]): void {
    if (events.some((event) => event.table === 'node' && concernsRole(event))) this.reconcile();
  }

  managersChanged(): void {
    this.reconcile();
  }

  wake(): void {
    this.timer = undefined;
    this.begun = true;
    this.reconcile();
  }

  done(): void {
    this.removing.clear();
    this.reconcile();
  }
  failed(): void {
    this.removing.clear();
    this.retryLater();
  }

  private reconcile(): void {
    if (this.stopped || !this.begun) return;
    const { store } = this.context;
    for (const node of store.all('node')) {
      if (node.Spec.Role === node.Role) continue;
      if (node.Spec.Role === 'manager') this.setRole(node.ID, 'manager');
      else this.demote(node.ID);
    }
    for (const member of this.consensus.members())
      if (!store.get('node', member.nodeId)) this.evict(member.raftId, member.nodeId);
  }

  private demote(nodeId: string): void {
    const member = this.consensus.members().find((each) => each.nodeId === nodeId);
    if (!member) return this.setRole(nodeId, 'worker');
    this.evict(member.raftId, nodeId);
  }

  private evict(raftId: string, nodeId: string): void {
    if (this.removing.has(raftId)) return;
    if (!this.consensus.canRemoveMember(raftId)) return this.retryLater();
    if (nodeId === this.context.nodeId) {
      // A leader can't remove itself, so transfer leadership and let the next leader remove this node.
      this.consensus.transferLeadership();
      return this.retryLater();
    }
    this.removing.add(raftId);
    this.consensus.removeMember(raftId, this);
  }

  private retryLater(): void {
    if (this.stopped || this.timer) return;
    this.timer = this.context.runtime.setTimer(RETRY_US, this, 'retry');
  }

  private setRole(nodeId: string, role: 'manager' | 'worker'): void {
    this.context.store.update(new SetRole(nodeId, role));
  }
}

function concernsRole(event: StoreEvent & { readonly table: 'node' }): boolean {
  if (event.op === 'remove') return true;
  return event.object.Spec.Role !== event.object.Role;
}

class SetRole implements Transaction {
  private readonly nodeId: string;
  private readonly role: 'manager' | 'worker';
  readonly summary: string;
  constructor(nodeId: string, role: 'manager' | 'worker') {
    this.nodeId = nodeId;
    this.role = role;
    this.summary = `node ${nodeId} becomes ${role}`;
  }
  run(tx: WriteView): RpcError | undefined {
    const node = tx.get('node', this.nodeId);
    if (!node || node.Spec.Role !== this.role || node.Role === this.role) return undefined;
    return tx.update('node', { ...node, Role: this.role });
  }
  committed(): void {}
  refused(): void {}
}
