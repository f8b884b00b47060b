/**
 * Writes that must be durable before work continues. The simulation loop's disk model decides when each write
 * finishes, and the node then notifies the writer. A power loss discards all unfinished writes.
 *
 * On a full disk, writes wait until there is space. A real manager would instead crash and restart in a loop.
 * Both look the same to the other managers: they hear nothing from it and, if it was the leader, elect a new
 * one.
 */
import { SECOND_US, type Wakeable } from '../../lib/base/index.ts';
import type { Kernel } from '../../linux/kernel/index.ts';
import type { Outbox } from './outbox.ts';

/** A component that is notified when one of its writes is durable. */
export interface Writer {
  persisted(token: number): void;
}

export class Writes implements Wakeable {
  private readonly outbox: Outbox;
  private readonly node: { readonly kernel: Kernel };
  private readonly pending = new Map<number, { readonly writer: Writer; readonly token: number }>();
  private held: { readonly writer: Writer; readonly bytes: number; readonly token: number }[] = [];
  private last = 0;

  constructor(outbox: Outbox, node: { readonly kernel: Kernel }) {
    this.outbox = outbox;
    this.node = node;
  }

  get isStalled(): boolean {
    return this.held.length > 0;
  }

  /** Retries the writes that wait for disk space. */
  wake(): void {
    const { held } = this;
    this.held = [];
    for (const { writer, bytes, token } of held) this.persist(writer, bytes, token);
  }

  persist(writer: Writer, bytes: number, token: number): void {
    const { disk, runtime } = this.node.kernel;
    if (disk.freeBytes === 0 || this.held.length > 0) {
      // If files have filled the disk, poll for free space, because deleting a file doesn't trigger a retry. An
      // injected disk-full fault needs no polling: clearing the fault triggers one.
      if (!disk.full && this.held.length === 0) runtime.setTimer(SECOND_US, this, 'retry');
      this.held.push({ writer, bytes, token });
      return;
    }
    this.last++;
    this.pending.set(this.last, { writer, token });
    this.outbox.put({ kind: 'persist', write: this.last, bytes });
  }

  persisted(write: number): void {
    const waiting = this.pending.get(write);
    this.pending.delete(write);
    waiting?.writer.persisted(waiting.token);
  }

  lose(): void {
    this.pending.clear();
    this.held = [];
  }
}
