/**
 * The time of each node's next event, in a tournament tree. Finding the nodes that are due doesn't visit the
 * idle ones.
 */
export class Wakeups {
  /**
   * A binary tree stored in an array. Each leaf holds the time of one cluster node's next event, and index
   * `i` holds the minimum of indexes `2i` and `2i + 1`.
   */
  private tree: number[] = [Infinity, Infinity];

  earliest(): number {
    return this.tree[1]!;
  }

  set(node: number, at: number): void {
    while (node >= this.tree.length >> 1) this.grow();
    const { tree } = this;
    for (let i = (tree.length >> 1) + node; i > 0 && tree[i] !== at; i >>= 1) {
      tree[i] = at;
      at = Math.min(at, tree[i ^ 1]!);
    }
  }

  /** The nodes that have an event before `until`, in ascending order. */
  dueBefore(until: number): number[] {
    const found: number[] = [];
    if (this.earliest() < until) this.collect(1, until, found);
    return found;
  }

  /** Shortens a window so that it has about `most` nodes with events. Events at one instant stay together. */
  shorten(until: number, most: number): number {
    const leaves = this.tree.length >> 1;
    if (leaves <= most) return until;
    const due = this.dueBefore(until);
    if (due.length <= most) return until;
    return due.map((node) => this.tree[leaves + node]!).sort((a, b) => a - b)[most - 1]! + 1;
  }

  private collect(i: number, until: number, found: number[]): void {
    const { tree } = this;
    if (2 * i >= tree.length) return void found.push(i - (tree.length >> 1));
    if (tree[2 * i]! < until) this.collect(2 * i, until, found);
    if (tree[2 * i + 1]! < until) this.collect(2 * i + 1, until, found);
  }

  private grow(): void {
    const times = this.tree.slice(this.tree.length >> 1);
    this.tree = Array.from({ length: 4 * times.length }, () => Infinity);
    times.forEach((at, node) => this.set(node, at));
  }
}
