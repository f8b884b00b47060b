/**
 * A snapshot of the files a step wrote, which later steps build on (moby/buildkit `cache.ImmutableRef`). A
 * snapshot gets an archive and a digest only when it becomes a layer of an image, so the snapshots of an
 * intermediate stage may never get them.
 */
import type { Kernel } from '../../../../linux/kernel/index.ts';
import {
  type Layer,
  sealSoon,
  type LayersTaker,
  type LayerNode,
  treeBytes,
} from '../../../content/index.ts';

export class Snapshot {
  readonly tree: LayerNode;
  readonly size;
  public layer: Layer | undefined;
  /** The "not simulated" notes of the step and of all steps that it depends on. */
  notes: readonly string[] = [];

  constructor(tree: LayerNode, size = treeBytes(tree), layer?: Layer) {
    this.tree = tree;
    this.size = size;
    this.layer = layer;
  }
}

export function snapshotOf(layer: Layer): Snapshot {
  return new Snapshot(layer.tree, layer.size, layer);
}

class Sealing implements LayersTaker {
  private readonly snapshots: readonly Snapshot[];
  private readonly open: readonly Snapshot[];
  private readonly taker: LayersTaker;

  constructor(snapshots: readonly Snapshot[], open: readonly Snapshot[], taker: LayersTaker) {
    this.snapshots = snapshots;
    this.open = open;
    this.taker = taker;
  }

  layersSealed(layers: readonly Layer[]): void {
    for (const [i, snapshot] of this.open.entries()) snapshot.layer = layers[i]!;
    this.taker.layersSealed(this.snapshots.map(({ layer }) => layer!));
  }
}

/** Converts a stack of snapshots to image layers in one batch, and passes the layers to `taker`. */
export function sealSnapshots(
  kernel: Kernel,
  snapshots: readonly Snapshot[],
  taker: LayersTaker,
): void {
  const open = snapshots.filter(({ layer }) => !layer);
  const trees = open.map(({ tree }) => tree);
  sealSoon(kernel, trees, new Sealing(snapshots, open, taker));
}
