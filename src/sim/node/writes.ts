/**
 * Writes that must be durable before something goes on: the machine asks the conductor, whose disk model
 * says when they are, and tells the asker. What was not answered before a power loss never happened.
 *
 * On a full disk writes wait until there is room. A real manager whose log cannot be written stops and is
 * started again and again; to the others both look alike, they hear nothing and elect another leader.
 */
import type { Outbox } from './outbox';

/** Told that one of its writes is durable. */
export interface Writer {
  persisted(token: number): void;
}

export class Writes {
  private readonly pending = new Map<number, { readonly writer: Writer; readonly token: number }>();
  private held: { readonly writer: Writer; readonly bytes: number; readonly token: number }[] = [];
  private full = false;
  private last = 0;

  constructor(private readonly outbox: Outbox) {}

  /** The disk is full, or has room again. */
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
