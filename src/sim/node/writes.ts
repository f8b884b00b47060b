/**
 * Writes that must be durable before work continues. The node asks the simulation loop, whose disk model
 * decides when they finish, and then notifies the writer. A write that was not acknowledged before a power
 * loss never happened.
 *
 * On a full disk, writes wait until there is space. A real manager that cannot write its log crashes and
 * restarts in a loop. The other managers cannot tell the difference: they hear nothing and elect a new
 * leader.
 */
import type { Outbox } from './outbox';

/** A component that is notified when one of its writes is durable. */
export interface Writer {
  persisted(token: number): void;
}

export class Writes {
  private readonly pending = new Map<number, { readonly writer: Writer; readonly token: number }>();
  private held: { readonly writer: Writer; readonly bytes: number; readonly token: number }[] = [];
  private full = false;
  private last = 0;

  constructor(private readonly outbox: Outbox) {}

  /** Marks the disk as full, or as having space again. */
  setFull(full: boolean): void {
    this.full = full;
    if (full) return;
    const { held } = this;
    this.held = [];
    for (const { writer, bytes, token } of held) this.persist(writer, bytes, token);
  }

  persist(writer: Writer, bytes: number, token: number): void {
    if (this.full) {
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
