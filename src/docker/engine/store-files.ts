/**
 * The image stores' files on the host: /var/lib/docker/overlay2 and /var/lib/containerd. A store that the daemon
 * no longer uses keeps its files.
 */
import { SysError, attempt, type Kernel } from '../../linux/kernel/index.ts';
import { CONTAINERD_ROOT, METADATA_STORE } from './containerd/snapshots.ts';
import { containerdEntries } from './containerd/tree.ts'; // deferred
import type { EngineDisk } from './core.ts';
import { makeEngineFolders } from './disk-folders.ts';
import { hideTree, showTree, type Listings, type Shown } from './files/store-tree.ts';
import { overlayFolders } from './overlay-tree.ts'; // deferred

/** This directory represents all of containerd's files while the daemon is stopped. */
const METADATA = `${CONTAINERD_ROOT}/${METADATA_STORE}`;

class ContainerdListings implements Listings {
  private readonly disk: EngineDisk;

  constructor(disk: EngineDisk) {
    this.disk = disk;
  }

  entries(name: string): ReadonlyMap<string, Shown> {
    return new Map(containerdEntries(this.disk.snapshots, name));
  }
}

class OverlayListings implements Listings {
  private readonly disk: EngineDisk;

  constructor(disk: EngineDisk) {
    this.disk = disk;
  }

  entries(): ReadonlyMap<string, Shown> {
    return overlayFolders(this.disk);
  }
}

export function showStoreFiles(kernel: Kernel, disk: EngineDisk): void {
  const hasOverlay2 = disk.hasOverlay2 || !disk.images.keepsContent;
  makeEngineFolders(kernel, disk.root, hasOverlay2);
  if (hasOverlay2) showTree(kernel, `${disk.root}/overlay2`, new OverlayListings(disk));
  if (!disk.snapshots.images.keepsContent) return;
  if (attempt(() => kernel.makeDirectories(METADATA, 0o711)) instanceof SysError) return;
  showTree(kernel, CONTAINERD_ROOT, new ContainerdListings(disk));
}

/** Hides the generated files while the daemon is stopped, so that their directory can be moved or removed. */
export function hideStoreFiles(kernel: Kernel, { root }: EngineDisk): void {
  for (const path of [`${root}/overlay2`, CONTAINERD_ROOT]) hideTree(kernel, path);
}

export function isContentDeleted(kernel: Kernel): boolean {
  return attempt(() => kernel.find(METADATA)) instanceof SysError;
}
