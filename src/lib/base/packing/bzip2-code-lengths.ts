/**
 * Huffman code lengths. Ties are broken as in bzip2 (a heap of weights, in which the deeper tree is heavier),
 * so that the same data produces the same file.
 */

/** Each heap value holds a weight in its high bits and the tree depth in its low eight bits. */
const DEPTHS = 256;

/** A min-heap of nodes by weight. */
class Heap {
  private readonly weights: readonly number[];
  private readonly nodes: number[] = [];
  constructor(weights: readonly number[]) {
    this.weights = weights;
  }

  get size(): number {
    return this.nodes.length;
  }

  push(node: number): void {
    const { nodes, weights } = this;
    let at = nodes.length;
    while (at > 0) {
      const above = ((at + 1) >> 1) - 1;
      if (weights[node]! >= weights[nodes[above]!]!) break;
      nodes[at] = nodes[above]!;
      at = above;
    }
    nodes[at] = node;
  }

  pop(): number {
    const { nodes, weights } = this;
    const first = nodes[0]!;
    const last = nodes.pop()!;
    if (nodes.length === 0) return first;
    let at = 0;
    for (;;) {
      let below = 2 * at + 1;
      if (below >= nodes.length) break;
      if (below + 1 < nodes.length && weights[nodes[below + 1]!]! < weights[nodes[below]!]!)
        below++;
      if (weights[last]! < weights[nodes[below]!]!) break;
      nodes[at] = nodes[below]!;
      at = below;
    }
    nodes[at] = last;
    return first;
  }
}

/** The depth of each leaf in the Huffman tree for these weights. */
function depths(leaves: readonly number[]): number[] {
  const weights = leaves.map((weight) => weight * DEPTHS);
  const parents: number[] = [];
  const heap = new Heap(weights);
  for (const leaf of leaves.keys()) heap.push(leaf);
  while (heap.size > 1) {
    const a = heap.pop();
    const b = heap.pop();
    const depth = 1 + Math.max(weights[a]! % DEPTHS, weights[b]! % DEPTHS);
    parents[a] = parents[b] = weights.length;
    const sum = Math.floor(weights[a]! / DEPTHS) + Math.floor(weights[b]! / DEPTHS);
    weights.push(sum * DEPTHS + depth);
    heap.push(weights.length - 1);
  }
  const found: number[] = Array.from({ length: weights.length }, () => 0);
  for (let node = weights.length - 2; node >= 0; node--) found[node] = found[parents[node]!]! + 1;
  return found.slice(0, leaves.length);
}

/** Limits code lengths to `max` by increasing the weight of rare symbols until they fit. */
export function codeLengths(frequencies: ArrayLike<number>, max: number): number[] {
  let weights = Array.from(frequencies, (frequency) => Math.max(1, frequency));
  for (;;) {
    const lengths = depths(weights);
    if (lengths.every((length) => length <= max)) return lengths;
    weights = weights.map((weight) => 1 + (weight >> 1));
  }
}

/** Canonical Huffman codes: shorter codes first, and codes of equal length in symbol order. */
export function codesOf(lengths: readonly number[]): number[] {
  const codes: number[] = Array.from({ length: lengths.length }, () => 0);
  let code = 0;
  for (let length = 1; length <= 20; length++) {
    for (const [symbol, own] of lengths.entries()) if (own === length) codes[symbol] = code++;
    code *= 2;
  }
  return codes;
}
