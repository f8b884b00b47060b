/**
 * The contents of /var/lib/containerd: the content store's blobs, and the snapshotter's layers.
 *
 * Differences from containerd: the tree is read-only, its databases are empty files, and it has only the
 * blobs that images refer to.
 */
import type { StoreContents } from '../core.ts';
import { Made, folder, listed, text, type Shown } from '../files/store-tree.ts';
import { CONTENT_STORE, METADATA_STORE, SNAPSHOTTER } from './snapshots.ts';

type Entry = readonly [string, Shown];

const UNUSED = [
  'io.containerd.grpc.v1.introspection',
  'io.containerd.sandbox.controller.v1.shim',
  ...['blockfile', 'btrfs', 'erofs', 'native'].map(
    (name) => `io.containerd.snapshotter.v1.${name}`,
  ),
  'tmpmounts',
];

function plugins(): Entry[] {
  const blobs: Entry = ['blobs', folder(0o755, [['sha256', listed(0o755, 'blobs')]])];
  const snapshots: Entry = ['snapshots', listed(0o700, 'snapshots')];
  return [
    [CONTENT_STORE, folder(0o755, [blobs, ['ingest', folder(0o755)]])],
    [METADATA_STORE, folder(0o711, [['meta.db', text(0o644, '')]])],
    ['io.containerd.runtime.v2.task', folder(0o711, [['moby', listed(0o711, 'tasks')]])],
    [SNAPSHOTTER, folder(0o700, [['metadata.db', text(0o600, '')], snapshots])],
    ...UNUSED.map((name): Entry => [name, folder(0o700)]),
  ];
}

function snapshotEntry(number: number | undefined, files: Shown, bytes = 0): Entry[] {
  const inside = new Map([
    ['fs', files],
    ['work', folder(0o711)],
  ]);
  return number === undefined ? [] : [[String(number), new Made('dir', 0o700, '', inside, bytes)]];
}

function snapshotEntries({ images, containers }: StoreContents): Entry[] {
  return [
    ...[...images.unpackedLayers()].flatMap(([chain, { tree, size }]) =>
      snapshotEntry(images.snapshots.byChain.get(chain), tree, size),
    ),
    ...[...containers.values()].flatMap(({ snapshot, fs }) => [
      ...snapshotEntry(snapshot?.numbers[1], fs.layers[0]!),
      ...snapshotEntry(snapshot?.numbers[0], fs.root.upper!),
    ]),
  ];
}

export function containerdEntries(store: StoreContents, listing: string): Entry[] {
  switch (listing) {
    case 'snapshots':
      return snapshotEntries(store);
    case 'blobs':
      return [...store.images.allBlobs()].map(([digest, blob]) => [
        digest.slice('sha256:'.length),
        new Made('file', 0o444, '', undefined, 0, blob),
      ]);
    case 'tasks':
      return [...store.containers.values()]
        .filter(({ isRunning }) => isRunning)
        .map(({ id }) => [id, folder(0o711)]);
    default:
      return plugins();
  }
}
