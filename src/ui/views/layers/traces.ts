/** The layers that contain a path, and which of them is visible from the top. */
import { hiddenBy, versionAt, type FileNode } from './file-tree';

export interface Trace {
  readonly layer: number;
  /** `hidden` is covered by a higher layer. `part` contributes to a directory, which merges all layers. */
  readonly place: 'seen' | 'hidden' | 'whiteout' | 'part';
}

/** Lowest layer first. Ignores layers above `top`. */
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
  // A parent directory was deleted.
  if (hidden !== undefined && !traces.some(({ layer }) => layer === hidden))
    traces.push({ layer: hidden, place: 'whiteout' });
  return traces.sort((a, b) => a.layer - b.layer);
}
