/**
 * Where a name stands in the layers, as one sees it from the top: what every layer has of it, and which
 * of these is the one that shows.
 */
import { hiddenBy, versionAt, type FileNode } from './file-tree';

export interface Trace {
  readonly layer: number;
  /**
   * `seen`: what shows. `hidden`: still in its layer, and covered. `whiteout`: deleted from here on up.
   * `part`: of a folder, which is put together out of all layers that have something in it.
   */
  readonly place: 'seen' | 'hidden' | 'whiteout' | 'part';
}

/** Lowest layer first. Layers above `top` are not there yet. */
export function tracesOf(node: FileNode, top: number): readonly Trace[] {
  const hidden = hiddenBy(node, top);
  const shown = hidden === undefined ? versionAt(node, top) : undefined;
  if (hidden === undefined && (node.children.size > 0 || shown?.type === 'dir')) {
    const touched = node.touched.filter((layer) => layer <= top);
    return touched.map((layer) => ({ layer, place: 'part' }));
  }
  const traces: Trace[] = node.versions
    .filter((version) => version.layer <= top)
    .map((version) => ({
      layer: version.layer,
      place: version.whiteout ? 'whiteout' : version === shown ? 'seen' : 'hidden',
    }));
  // A folder above was deleted, and this went with it.
  if (hidden !== undefined && !traces.some(({ layer }) => layer === hidden))
    traces.push({ layer: hidden, place: 'whiteout' });
  return traces.sort((a, b) => a.layer - b.layer);
}
