/**
 * Store transactions for the leader's components. A queued transaction can't hold a closure, because
 * simulated nodes are cloned and closures can't be. So, like a timer, it holds its owner, a tag and plain
 * data.
 */
import type { Batch, RpcError, Transaction, WriteView } from '../store';

/** A component that writes to the store. */
export interface Writer {
  /**
   * Applies the changes of one store transaction. `tag` identifies which of the component's transactions it
   * is.
   */
  write(tag: string, tx: WriteView, data: unknown): RpcError | undefined;
  /** Called once the changes are committed or rejected. */
  written(tag: string, data: unknown, error: RpcError | undefined): void;
}

export class OwnedTransaction implements Transaction {
  constructor(
    readonly summary: string,
    private readonly owner: Writer,
    private readonly tag: string,
    private readonly data: unknown,
  ) {}

  run(tx: WriteView): RpcError | undefined {
    return this.owner.write(this.tag, tx, this.data);
  }
  committed(): void {
    this.owner.written(this.tag, this.data, undefined);
  }
  refused(error: RpcError): void {
    this.owner.written(this.tag, this.data, error);
  }
}

/** A swarm component that writes batches of changes to the store. */
export interface BatchWriter {
  /** Plans the batch's items once the batch reaches the front of the store's write queue. */
  planBatch(tag: string, tx: WriteView, data: unknown): readonly unknown[];
  /**
   * Writes one item of the batch to the store. An item that fails is skipped, as in swarmkit, which only logs
   * the failure.
   */
  writeItem(tag: string, tx: WriteView, item: unknown): void;
  batchWritten(tag: string, data: unknown, error: RpcError | undefined): void;
}

/**
 * A batch whose items are planned only when it runs, so that the plan is based on the same store state that
 * it changes.
 */
export class OwnedBatch implements Batch {
  private items: readonly unknown[] | undefined;
  private at = 0;

  constructor(
    readonly summary: string,
    private readonly owner: BatchWriter,
    private readonly tag: string,
    private readonly data: unknown,
  ) {}

  step(tx: WriteView): boolean {
    this.items ??= this.owner.planBatch(this.tag, tx, this.data);
    const item = this.items[this.at++];
    if (item !== undefined) this.owner.writeItem(this.tag, tx, item);
    return this.at < this.items.length;
  }
  finished(error: RpcError | undefined): void {
    this.owner.batchWritten(this.tag, this.data, error);
  }
}
