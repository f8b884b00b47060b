/** The file tree flattened into rows, for a virtualized list. */
import { descend, down, type Descent } from '../../../lib/base';
import { hiddenBy, markOf, versionAt, type FileNode, type Mark, type Version } from './file-tree';

export interface Row {
  readonly node: FileNode;
  readonly depth: number;
  readonly isDir: boolean;
  readonly open: boolean;
  /** The visible version, or the last one before the path was deleted. */
  readonly version: Version | undefined;
  readonly hidden: boolean;
  /** How the selected layer changes the path. */
  readonly mark: Mark;
  /** The selected layer changes something in this directory. */
  readonly inside: boolean;
}

export interface RowOptions {
  /** Layers above this one are ignored. */
  readonly top: number;
  /** The layer whose changes are marked. */
  readonly layer: number;
  readonly onlyChanges: boolean;
  readonly open: ReadonlySet<FileNode>;
  /** Part of a path, or '' for all. Directories with a match are expanded. */
  readonly filter: string;
}

export function rowsOf(root: FileNode, options: RowOptions): Row[] {
  const rows: Row[] = [];
  const { filter } = options;
  const kept = filter === '' ? undefined : matching(root, filter.toLowerCase());
  descend(addRows(root, 0, options, kept, rows));
  return rows;
}

function* addRows(
  folder: FileNode,
  depth: number,
  options: RowOptions,
  kept: ReadonlySet<FileNode> | undefined,
  rows: Row[],
): Descent<void> {
  const { top, layer, onlyChanges } = options;
  const nodes = [...folder.children.values()].filter(
    (node) => (!kept || kept.has(node)) && (!onlyChanges || node.touches(layer)),
  );
  nodes.sort((a, b) => (a.name < b.name ? -1 : 1));
  for (const node of nodes) {
    const version = versionAt(node, top);
    if (!version && !reaches(node, top)) continue;
    const hidden = hiddenBy(node, top) !== undefined;
    const mark = markOf(node, layer);
    // Skip paths that a lower layer already deleted.
    if (hidden && mark !== 'deleted' && hiddenBy(node, top) !== layer) continue;
    const isDir = node.children.size > 0 || version?.type === 'dir';
    const open = isDir && (kept !== undefined || options.open.has(node));
    const seen = version?.whiteout ? versionAt(node, version.layer - 1) : version;
    const inside = node.children.size > 0 && node.touches(layer);
    rows.push({ node, depth, isDir, open, version: seen, hidden, mark, inside });
    if (open) yield* down(addRows(node, depth + 1, options, kept, rows));
  }
}

function reaches(node: FileNode, top: number): boolean {
  return (node.touched[0] ?? Infinity) <= top;
}

/** The nodes whose path contains the text, and their parents. */
function matching(root: FileNode, text: string): Set<FileNode> {
  const kept = new Set<FileNode>();
  function* visit(node: FileNode, path: string): Descent<void> {
    for (const below of node.children.values()) {
      const its = `${path}/${below.name}`;
      if (its.toLowerCase().includes(text)) {
        for (let at: FileNode | undefined = below; at && !kept.has(at); at = at.parent)
          kept.add(at);
      }
      if (below.children.size > 0) yield* down(visit(below, its));
    }
  }
  descend(visit(root, ''));
  return kept;
}

/** The directories to expand at first, so that a layer's changes are visible. */
export function foldersTo(root: FileNode, layer: number, limit: number): Set<FileNode> {
  const open = new Set<FileNode>();
  let shown = 0;
  const visit = (node: FileNode, depth: number): void => {
    for (const below of node.children.values()) {
      if (shown > limit || !below.touches(layer)) continue;
      shown++;
      if (below.children.size === 0 || depth > 5) continue;
      if (below.versions.some((v) => v.layer < layer) || below.children.size <= 8) {
        open.add(below);
        visit(below, depth + 1);
      }
    }
  };
  visit(root, 0);
  return open;
}
