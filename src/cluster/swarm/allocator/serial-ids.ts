/**
 * Serial number allocation: the search continues after the last allocated number and wraps around at the end,
 * so a freed number isn't reused immediately (docker/libnetwork `bitseq` and `idm` with the serial option,
 * which swarmkit uses).
 */

export class SerialIds {
  readonly first: number;
  readonly last: number;
  private readonly used = new Set<number>();
  private next: number;

  /** Creates an allocator for the numbers from `first` to `last`, inclusive. */
  constructor(first: number, last: number) {
    this.first = first;
    this.last = last;
    this.next = first;
  }

  /** Allocates the next free number. Returns undefined when all are in use. */
  take(): number | undefined {
    const count = this.last - this.first + 1;
    if (this.used.size >= count) return undefined;
    let candidate = this.next;
    while (this.used.has(candidate))
      candidate = candidate === this.last ? this.first : candidate + 1;
    this.used.add(candidate);
    this.next = candidate === this.last ? this.first : candidate + 1;
    return candidate;
  }

  /**
   * Reserves a specific number. Returns false if it is in use or out of range. This doesn't move the position at
   * which `take` starts searching. A new leader restores all numbers with this method, so its first `take`
   * returns the lowest free number.
   */
  takeThis(id: number): boolean {
    if (id < this.first || id > this.last || this.used.has(id)) return false;
    this.used.add(id);
    return true;
  }

  release(id: number): void {
    this.used.delete(id);
  }

  has(id: number): boolean {
    return this.used.has(id);
  }

  get size(): number {
    return this.used.size;
  }
}
