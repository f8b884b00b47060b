/** Wasted space: files that a higher layer overwrites or deletes. */
import { hiddenBy, nodesBelow, versionAt, type FileNode } from './file-tree';

export interface WastedFile {
  readonly node: FileNode;
  readonly bytes: number;
  /** The number of layers that store the file. */
  readonly times: number;
  /** The file isn't visible in the final image. */
  readonly deleted: boolean;
}

export interface Waste {
  /** Bytes of files in all layers. */
  readonly stored: number;
  readonly wasted: number;
  /** Largest first. */
  readonly files: readonly WastedFile[];
}

const SHOWN = 50;

/** `layers` is the number of read-only layers. */
export function wasteOf(root: FileNode, layers: number): Waste {
  const top = layers - 1;
  let stored = 0;
  let wasted = 0;
  const files: WastedFile[] = [];
  for (const node of nodesBelow(root)) {
    if (node.versions.length === 0) continue;
    let bytes = 0;
    let times = 0;
    for (const version of node.versions) {
      if (version.layer > top || version.whiteout) continue;
      bytes += version.size;
      if (version.type === 'file') times++;
    }
    if (bytes === 0) continue;
    stored += bytes;
    const shown = versionAt(node, top);
    const deleted = hiddenBy(node, top) !== undefined;
    const lost = bytes - (deleted || !shown ? 0 : shown.size);
    if (lost === 0) continue;
    wasted += lost;
    files.push({ node, bytes: lost, times, deleted });
  }
  files.sort((a, b) => b.bytes - a.bytes);
  return { stored, wasted, files: files.slice(0, SHOWN) };
}

/** The percentage of stored bytes that is visible. The engine's layer sizes can exceed those of the exported files. */
export function scoreOf({ stored, wasted }: Waste, layerBytes = 0): number {
  const all = Math.max(stored, layerBytes);
  return all === 0 ? 100 : Math.round((100 * (all - wasted)) / all);
}
