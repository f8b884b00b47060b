/**
 * containerd's overlayfs snapshotter: one numbered directory for each unpacked layer, and two for each container.
 * A layer's snapshot lives as long as an image, a container or the build cache refers to it.
 */
import type { Layer } from '../../content/index.ts';

export const CONTAINERD_ROOT = '/var/lib/containerd';
export const SNAPSHOTTER = 'io.containerd.snapshotter.v1.overlayfs';
export const CONTENT_STORE = 'io.containerd.content.v1.content';
export const METADATA_STORE = 'io.containerd.metadata.v1.bolt';

export const snapshotFolder = (number: number): string =>
  `${CONTAINERD_ROOT}/${SNAPSHOTTER}/snapshots/${number}`;

/** Unpacked layers, by chain ID. */
export type Unpacked = Map<string, Pick<Layer, 'tree' | 'size'>>;

/** The directory numbers of snapshots, which are never reused. */
export class SnapshotNumbers {
  private last = 0;
  readonly byChain = new Map<string, number>();

  next(): number {
    return ++this.last;
  }

  /** Numbers the new layers, and forgets those that are gone. */
  update(live: Unpacked): void {
    for (const chain of this.byChain.keys()) if (!live.has(chain)) this.byChain.delete(chain);
    for (const chain of live.keys())
      if (!this.byChain.has(chain)) this.byChain.set(chain, this.next());
  }
}
