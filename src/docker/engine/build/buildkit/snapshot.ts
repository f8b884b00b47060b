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
  /** The "not simulated" notes of the step and of all steps that it depends on. */
  notes: readonly string[] = [];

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
