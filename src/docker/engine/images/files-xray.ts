/** An image's files, each with the history entries that added it and hid it. */
import type { ImageFile, ImageFilesXray } from '../../../api/index.ts';
import { Fingerprint } from '../../../lib/base/index.ts';
import { treeBytes, type Image, type LayerNode } from '../../content/index.ts';
import type { ImageStore } from './store.ts';

const MAX_HASHED_BYTES = 1 << 18;

interface Merged {
  readonly path: string;
  readonly node: LayerNode;
  readonly addedBy: number;
  readonly children: Map<string, Merged>;
}

function entriesFrom(tops: Iterable<Merged>): Merged[] {
  const all = [...tops];
  for (const { children } of all) for (const child of children.values()) all.push(child);
  return all;
}

const fileOf = ({ path, node, addedBy }: Merged): ImageFile => ({
  path,
  addedBy,
  bytes: node.type === 'file' ? treeBytes(node) : 0,
});

const contentOf = ({ data, target }: LayerNode) =>
  data ? new Fingerprint().bytes(data.subarray(0, MAX_HASHED_BYTES)).digest() : target;

const digestOf = (node: LayerNode) =>
  [node.type, node.mode, node.uid, node.gid, contentOf(node)].join();

export function imageFiles(store: ImageStore, image: Image, listsVisible: boolean): ImageFilesXray {
  const root = new Map<string, Merged>();
  const hidden: ImageFilesXray['hidden'][number][] = [];
  const layers = [...image.layers];
  const sizes = image.history.map(({ emptyLayer }, entry) => {
    const layer = emptyLayer ? undefined : layers.shift();
    if (!layer) return 0;
    const queue = [{ folder: '', from: layer.tree, into: root }];
    for (const { folder, from, into } of queue)
      for (const [name, node] of from.children ?? []) {
        const path = `${folder}/${name}`;
        const lower = into.get(name);
        const merges = lower?.node.type === 'dir' && node.type === 'dir' && !node.opaque;
        for (const each of lower && !merges ? entriesFrom([lower]) : []) {
          const isIntact = each === lower && contentOf(each.node) === contentOf(node);
          if (each.node.type === 'file')
            hidden.push({ ...fileOf(each), hiddenBy: entry, isIntact });
        }
        const children = merges ? lower.children : new Map<string, Merged>();
        if (node.whiteout) into.delete(name);
        else into.set(name, { path, node, addedBy: entry, children });
        if (node.type === 'dir') queue.push({ folder: path, from: node, into: children });
      }
    return store.layerSize(layer);
  });
  const visible = entriesFrom(listsVisible ? root.values() : []).map((each) => ({
    ...fileOf(each),
    digest: digestOf(each.node),
  }));
  return { sizes, hidden, visible };
}
