/**
 * What a step has written, below what later steps write (moby/buildkit `cache.ImmutableRef`). It gets an archive
 * and a digest only when an image is made of it: what only earlier stages have never is.
 */
import type { Kernel } from '../../../../linux/kernel';
import {
  type Layer,
  sealSoon,
  type LayersTaker,
  type LayerNode,
  treeBytes,
} from '../../../content';

export class Snapshot {
  constructor(
    readonly tree: LayerNode,
    readonly size = treeBytes(tree),
    public layer?: Layer,
  ) {}
}

export function snapshotOf(layer: Layer): Snapshot {
  return new Snapshot(layer.tree, layer.size, layer);
}

class Sealing implements LayersTaker {
  constructor(
    private readonly snapshots: readonly Snapshot[],
    private readonly open: readonly Snapshot[],
    private readonly taker: LayersTaker,
  ) {}

  layersSealed(layers: readonly Layer[]): void {
    for (const [i, snapshot] of this.open.entries()) snapshot.layer = layers[i]!;
    this.taker.layersSealed(this.snapshots.map(({ layer }) => layer!));
  }
}

/** Tells the layers of a stack, all made together. */
export function sealSnapshots(
  kernel: Kernel,
  snapshots: readonly Snapshot[],
  taker: LayersTaker,
): void {
  const open = snapshots.filter(({ layer }) => !layer);
  const trees = open.map(({ tree }) => tree);
  sealSoon(kernel, trees, new Sealing(snapshots, open, taker));
}
