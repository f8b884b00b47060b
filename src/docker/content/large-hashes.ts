/**
 * Hashing of large contents, offloaded to the environment that runs the simulator (such as the browser), whose
 * native SHA-256 is fast but may be asynchronous. The simulated node pauses until the hash arrives, and resumes
 * at the same virtual time. Small contents are hashed immediately.
 */
import type { HashJob } from '../../api/index.ts';
import { computeOutside, type Computed, type Kernel } from '../../linux/kernel/index.ts';
import { noteHash } from './digest.ts';
import type { Layer } from './image.ts';
import type { LayerNode } from './layer.ts';
import { layerOfHash, looksHiding, sealLayer, treeBytes, treeParts } from './seal.ts';

/** Below this size, offloading the hash costs more time than it saves. */
const WORTH_ASKING_BYTES = 1 << 20;

export interface LayersTaker {
  layersSealed(layers: readonly Layer[]): void;
}

class Sealing implements Computed {
  private readonly trees: readonly LayerNode[];
  private readonly large: readonly LayerNode[];
  private readonly taker: LayersTaker;

  constructor(trees: readonly LayerNode[], large: readonly LayerNode[], taker: LayersTaker) {
    this.trees = trees;
    this.large = large;
    this.taker = taker;
  }

  computed(result: unknown): void {
    const hashes = result as readonly Uint8Array[];
    const layers = this.trees.map((tree) => {
      const hash = hashes[this.large.indexOf(tree)];
      return hash ? layerOfHash(tree, hash) : sealLayer(tree);
    });
    this.taker.layersSealed(layers);
  }
}

/**
 * Converts several file trees to layers, like `sealLayer`, and passes them to `taker` together. Large trees
 * are hashed outside the simulation.
 */
export function sealSoon(kernel: Kernel, trees: readonly LayerNode[], taker: LayersTaker): void {
  const toHash = (tree: LayerNode) => treeBytes(tree, ({ data }) => data?.length ?? 0);
  const large = trees.filter((tree) => toHash(tree) >= WORTH_ASKING_BYTES && !looksHiding(tree));
  if (large.length === 0) return taker.layersSealed(trees.map(sealLayer));
  const job: HashJob = { contents: large.map(treeParts) };
  computeOutside(kernel, job, new Sealing(trees, large, taker));
}

export interface HashesTaker {
  hashesKnown(): void;
}

class Noting implements Computed {
  private readonly contents: readonly Uint8Array[];
  private readonly taker: HashesTaker;

  constructor(contents: readonly Uint8Array[], taker: HashesTaker) {
    this.contents = contents;
    this.taker = taker;
  }

  computed(result: unknown): void {
    const hashes = result as readonly Uint8Array[];
    for (const [i, content] of this.contents.entries()) noteHash(content, hashes[i]!);
    this.taker.hashesKnown();
  }
}

/**
 * Precomputes the digests of the large buffers in `contents` outside the simulation, so that they are ready
 * when needed.
 */
export function hashSoon(
  kernel: Kernel,
  contents: readonly Uint8Array[],
  taker: HashesTaker,
): void {
  const large = contents.filter(({ length }) => length >= WORTH_ASKING_BYTES);
  if (large.length === 0) return taker.hashesKnown();
  const job: HashJob = { contents: large.map((content) => [content]) };
  computeOutside(kernel, job, new Noting(large, taker));
}
