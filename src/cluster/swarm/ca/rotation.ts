/**
 * The root rotation reconciler (swarmkit `ca/reconciler.go`). While a new root exists alongside the old one,
 * nodes that still have certificates from the old root are asked to renew, in batches. When none are left,
 * the new root takes over. A node that is down blocks this until it comes back or is removed.
 */
import { SECOND_US, type TimerHandle, type Wakeable } from '../../../lib/base/index.ts';
import type { LeaderComponent, ManagerContext } from '../leader.ts';
import type {
  RpcError,
  StoreEvent,
  StoreListener,
  StoredNode,
  Transaction,
  WriteView,
} from '../store/index.ts';
import { finishRotation, tlsInfo } from './root.ts';

/**
 * The interval between passes and the batch size (swarmkit's `defaultRotationReconcileInterval` and
 * `IssuanceStateRotateMaxBatchSize`).
 */
const INTERVAL_US = 3 * SECOND_US;
const BATCH_MAX = 30;

export class RootRotation implements LeaderComponent, StoreListener, Wakeable {
  private readonly context: ManagerContext;
  readonly name = 'root rotation';
  private timer: TimerHandle | undefined;
  private stopped = false;

  constructor(context: ManagerContext) {
    this.context = context;
  }

  start(): void {
    this.context.store.listen(this);
    this.schedule();
  }

  stop(): void {
    this.stopped = true;
    this.context.store.unlisten(this);
    this.context.runtime.cancelTimer(this.timer);
  }

  onStoreEvents(events: readonly StoreEvent[]): void {
    if (!this.inProgress) return;
    const isOver = this.outdated().length === 0;
    if (isOver && events.some(({ table }) => table === 'node' || table === 'cluster'))
      this.context.store.update(new FinishRotation(this.context));
    else this.schedule();
  }

  private get inProgress(): boolean {
    return this.context.store.all('cluster')[0]?.RootCA.RootRotation !== undefined;
  }

  /** Nodes whose certificate wasn't issued by the new root. */
  private outdated(): readonly StoredNode[] {
    const [cluster] = this.context.store.all('cluster');
    const key = tlsInfo(cluster!.RootCA).CertIssuerPublicKey;
    const nodes = this.context.store.all('node');
    return nodes.filter(({ Description }) => Description.TLSInfo?.CertIssuerPublicKey !== key);
  }

  private schedule(): void {
    if (this.stopped || this.timer || !this.inProgress) return;
    this.timer = this.context.runtime.setTimer(INTERVAL_US, this, 'batch');
  }

  wake(): void {
    this.timer = undefined;
    if (this.stopped || !this.inProgress) return;
    for (const node of this.outdated().slice(0, BATCH_MAX))
      if (node.Certificate.Status !== 'rotate') this.context.store.update(new AskToRotate(node.ID));
    this.schedule();
  }
}

class AskToRotate implements Transaction {
  private readonly nodeId: string;
  readonly summary: string;
  constructor(nodeId: string) {
    this.nodeId = nodeId;
    this.summary = `node ${nodeId} is asked to renew its certificate`;
  }
  run(tx: WriteView): RpcError | undefined {
    const node = tx.get('node', this.nodeId);
    if (!node) return undefined;
    return tx.update('node', { ...node, Certificate: { ...node.Certificate, Status: 'rotate' } });
  }
  committed(): void {}
  refused(): void {}
}

class FinishRotation implements Transaction {
  private readonly context: ManagerContext;
  readonly summary = 'the new root certificate takes over';
  constructor(context: ManagerContext) {
    this.context = context;
  }
  run(tx: WriteView): RpcError | undefined {
    const [cluster] = tx.all('cluster');
    if (!cluster?.RootCA.RootRotation) return undefined;
    const random = this.context.runtime.random('cluster');
    return tx.update('cluster', { ...cluster, RootCA: finishRotation(cluster.RootCA, random) });
  }
  committed(): void {}
  refused(): void {}
}
