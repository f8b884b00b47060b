/**
 * Store transactions for the leader's components. A queued transaction can't hold a closure, because
 * simulated nodes are cloned and closures can't be. So, like a timer, it holds its owner, a tag and plain
 * data.
 */
import type { Batch, RpcError, Transaction, WriteView } from '../store/index.ts';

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
  readonly summary: string;
  private readonly owner: Writer;
  private readonly tag: string;
  private readonly data: unknown;

  constructor(summary: string, owner: Writer, tag: string, data: unknown) {
    this.summary = summary;
    this.owner = owner;
    this.tag = tag;
    this.data = data;
  }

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
  /**
   * Returns the list of changes to make, such as tasks to create. Called when the writes queued before this
   * batch have finished, so that the list is based on the store's latest state.
   */
  planBatch(tag: string, tx: WriteView, data: unknown): readonly unknown[];
  /**
   * Applies one change from a batch, such as creating a task, to the swarm's store. If the change fails,
   * the rest of the batch still runs, as in swarmkit.
   */
  writeItem(tag: string, tx: WriteView, item: unknown): void;
  batchWritten(tag: string, data: unknown, error: RpcError | undefined): void;
}

/**
 * A queued batch of store changes. It asks its component for the list of changes only when its turn comes,
 * because earlier writes in the queue may alter what needs to be done.
 */
export class OwnedBatch implements Batch {
  readonly summary: string;
  private readonly owner: BatchWriter;
  private readonly tag: string;
  private readonly data: unknown;
  private items: readonly unknown[] | undefined;
  private at = 0;

  constructor(summary: string, owner: BatchWriter, tag: string, data: unknown) {
    this.summary = summary;
    this.owner = owner;
    this.tag = tag;
    this.data = data;
  }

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
