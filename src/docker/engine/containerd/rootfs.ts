/**
 * A container's snapshots, and their mount on the host (moby `daemon/containerd/image_snapshot.go`,
 * `daemon/snapshotter`).
 */
import { attempt } from '../../../linux/kernel/index.ts';
import type { Image } from '../../content/index.ts';
import type { Container } from '../containers/container.ts';
import type { EngineCore } from '../core.ts';
import { snapshotFolder } from './snapshots.ts';

export const rootfsFolder = (root: string): string => `${root}/rootfs/overlayfs`;

export function prepareSnapshot(
  { disk, kernel }: EngineCore,
  container: Container,
  image: Image | undefined,
): void {
  const lower = image ? disk.images.unpack(image) : [];
  const init = disk.images.snapshots.next();
  container.snapshot = { numbers: [disk.images.snapshots.next(), init, ...lower], image };
  attempt(() => kernel.makeDirectories(rootfsFolder(disk.root), 0o710));
}

export function overlayOptions(numbers: readonly number[]): string {
  const [top, ...lower] = numbers.map(snapshotFolder);
  return `relatime,lowerdir=${lower.map((folder) => `${folder}/fs`).join(':')},upperdir=${top}/fs,workdir=${top}/work`;
}

/** Shows a running container's root on the host. The container doesn't depend on this mount. */
export function mountRootfs({ disk, kernel }: EngineCore, { id, fs, snapshot }: Container): void {
  if (!snapshot) return;
  const path = `${rootfsFolder(disk.root)}/${id}`;
  attempt(() => {
    kernel.makeDirectories(path, 0o710);
    kernel.mount(kernel.namespaces.mnt, path, fs, {
      source: 'overlay',
      options: overlayOptions(snapshot.numbers),
    });
  });
}

export function unmountRootfs({ disk, kernel }: EngineCore, { id, fs, snapshot }: Container): void {
  if (!snapshot) return;
  const folder = rootfsFolder(disk.root);
  attempt(() => {
    const { mount } = kernel.find(`${folder}/${id}`);
    if (mount.fs === fs) kernel.namespaces.mnt.unmount(mount);
    const { inode } = kernel.find(folder);
    inode.fs.rmdir(inode, id);
  });
}
