/**
 * Read and write interfaces to the store within a transaction. Models swarmkit's `ReadTx` and `Tx`
 * (`manager/state/store/memory.go`) and its table indexes. Lists are in creation order, whereas swarmkit
 * orders them by ID, which is random.
 */
import type { TableName } from '../seams.ts';
import type { RpcRefusal, RpcError } from './failure.ts';
import type { StoredTask, Tables } from './records.ts';

export interface ReadView {
  get<T extends TableName>(table: T, id: string): Tables[T] | undefined;
  /** Looks up a record by name, ignoring case. Not available for nodes and tasks, which have no unique name. */
  findByName<T extends TableName>(table: T, name: string): Tables[T] | undefined;
  all<T extends TableName>(table: T): readonly Tables[T][];
  tasksOfService(serviceId: string): readonly StoredTask[];
  tasksOfNode(nodeId: string): readonly StoredTask[];
  /** Tasks of one slot of a replicated service. */
  tasksOfSlot(serviceId: string, slot: number): readonly StoredTask[];
}

/** Reads see earlier writes of the same transaction. Records are frozen, so build new ones to change them. */
export interface WriteView extends ReadView {
  /**
   * Creates a record and fills in its `CreatedAt`, `UpdatedAt` and `Version`. Fails with ERR_EXIST or
   * ERR_NAME_CONFLICT.
   */
  create<T extends TableName>(table: T, record: Tables[T]): RpcRefusal | undefined;
  /**
   * Updates a record. Fails with ERR_NOT_EXIST, ERR_SEQUENCE_CONFLICT (record.Version differs from the stored
   * version) or a name conflict.
   */
  update<T extends TableName>(table: T, record: Tables[T]): RpcRefusal | undefined;
  /** Deletes a record. Fails with ERR_NOT_EXIST if there is no such record. */
  remove(table: TableName, id: string): RpcRefusal | undefined;
  /** The number of changes made so far in this transaction. */
  readonly changeCount: number;
}

/** One change, as published after the commit. */
export type StoreEvent = {
  readonly [T in TableName]:
    | { readonly op: 'create'; readonly table: T; readonly object: Tables[T] }
    | {
        readonly op: 'update';
        readonly table: T;
        readonly object: Tables[T];
        readonly old: Tables[T];
      }
    | { readonly op: 'remove'; readonly table: T; readonly object: Tables[T] };
}[TableName];

export interface StoreListener {
  /**
   * Receives all changes of one committed transaction, in order. swarmkit instead sends them one by one,
   * followed by an `EventCommit`.
   */
  onStoreEvents(events: readonly StoreEvent[]): void;
}

/** A store transaction. It waits in a queue until earlier transactions are done. */
export interface Transaction {
  /** The transaction's description, as shown in the Raft log ("service web created"). */
  readonly summary: string;
  /** Whether a client asked for it through the control API. */
  readonly isByClient?: boolean;
  /**
   * Makes the transaction's changes; returning an error discards all of them. The store calls this exactly
   * once, possibly asynchronously.
   */
  run(tx: WriteView): RpcError | undefined;
  /** Called once the changes are in the store and listeners have been notified. */
  committed(): void;
  /** Called when the transaction's `run` fails or the Raft log rejects its changes. */
  refused(error: RpcError): void;
}

/**
 * A long list of small changes, split into transactions of at most 200 changes (swarmkit `Batch`). No other
 * writer runs in between.
 */
export interface Batch {
  readonly summary: string;
  /** Makes the batch's next change. Returns true if more changes remain. */
  step(tx: WriteView): boolean;
  /**
   * Called when the batch ends. If it ended with an error, all changes made before the error are in the
   * store.
   */
  finished(error: RpcError | undefined): void;
}
