/** The files and directories of a range of layers, with the space that they take and waste. */
import { oncePer } from '../../../lib/base/index.ts';
import { findNode, hiddenBy, nodesBelow, type FileNode } from './file-tree.ts';
import type { Image } from './overlay.ts';

/** Adjacent layers of an image. */
export interface Span<I extends Image = Image> {
  readonly image: I;
  readonly first: number;
  readonly last: number;
}

export interface Entry {
  readonly path: string;
  /** `hidden` is overwritten or deleted by a higher layer. `changed` and `added` are in a writable layer. */
  readonly kind: 'seen' | 'hidden' | 'whiteout' | 'changed' | 'added';
  readonly isDirectory: boolean;
  readonly bytes: number | undefined;
  readonly wasted?: number;
  readonly layer?: number;
  readonly image?: string;
  readonly note?: string | undefined;
}

const none = () => ({ bytes: 0, wasted: 0, files: 0, hidden: 0 });
type Total = ReturnType<typeof none>;

function add(sum: Total, part: Total): Total {
  sum.bytes += part.bytes;
  sum.wasted += part.wasted;
  sum.files += part.files;
  sum.hidden += part.hidden;
  return sum;
}

/** The totals of a path itself, by layer. */
function ownTotals(node: FileNode): [layer: number, total: Total][] {
  const shown = hiddenBy(node, Infinity) === undefined ? node.versions.at(-1) : undefined;
  return node.versions
    .filter(({ type }) => type !== 'dir')
    .map((version) => {
      const hidden = Number(version !== shown && !version.whiteout);
      const { layer, size: bytes } = version;
      return [layer, { bytes, wasted: hidden * bytes, files: 1, hidden }];
    });
}

/** The totals of each directory's contents, by layer. */
const contentsOf = oncePer((root: FileNode) => {
  const all = new Map<FileNode, Map<number, Total>>();
  for (const node of nodesBelow(root).reverse()) {
    const sums = all.get(node.parent!) ?? new Map<number, Total>();
    all.set(node.parent!, sums);
    for (const [layer, total] of [...ownTotals(node), ...(all.get(node) ?? [])])
      sums.set(layer, add(sums.get(layer) ?? none(), total));
  }
  return all;
});

export const includes = ({ first, last }: Span, layer: number) => layer >= first && layer <= last;

export function totalOf(span: Span, node = span.image.root): Total {
  return [...ownTotals(node), ...(contentsOf(span.image.root).get(node) ?? [])]
    .filter(([layer]) => includes(span, layer))
    .reduce((sum, [, total]) => add(sum, total), none());
}

const topLayer = (span: Span, node: FileNode) => node.touched.findLast((at) => includes(span, at));
const childrenOf = (span: Span, node: FileNode) =>
  [...node.children.values()].filter((child) => topLayer(span, child) !== undefined);

function entryOf(span: Span, node: FileNode): Entry {
  const { bytes, wasted, files, hidden } = totalOf(span, node);
  // If the span both stores and deletes a path, the stored version is the one to look at.
  const versions = node.versions.filter(({ layer }) => includes(span, layer));
  const version = versions.findLast(({ whiteout }) => !whiteout) ?? versions.at(-1);
  const isHidden = (files > 0 && hidden === files) || versions.at(-1)?.whiteout;
  const kind = version?.whiteout ? 'whiteout' : isHidden ? 'hidden' : 'seen';
  const layer = version?.layer ?? topLayer(span, node)!;
  const isDirectory = !version || version.type === 'dir';
  return { path: node.path, kind, isDirectory, bytes, wasted, layer };
}

/** The entry of a path, or the whiteout of a directory above it. */
export function entryAt(span: Span, path: string): Entry | undefined {
  const node = findNode(span.image.root, path);
  if (node?.parent && topLayer(span, node) !== undefined) return entryOf(span, node);
  for (let at = node?.parent; at; at = at.parent)
    if (at.versions.some((v) => v.whiteout && includes(span, v.layer))) return entryOf(span, at);
  return undefined;
}

/** A directory's entries, largest first. A directory with a single entry is replaced by that entry. */
export function entriesIn(span: Span, folder: string): readonly Entry[] {
  const parent = findNode(span.image.root, folder);
  return (parent ? childrenOf(span, parent) : [])
    .map((child) => {
      let node = child;
      for (let only; (only = childrenOf(span, node)).length === 1;) node = only[0]!;
      const entry = entryOf(span, node);
      const below = childrenOf(span, node);
      const isEmptied =
        below.length > 0 &&
        below.every(({ versions }) => versions.find((v) => includes(span, v.layer))?.whiteout);
      return isEmptied ? { ...entry, kind: 'whiteout' as const } : entry;
    })
    .sort((a, b) => b.bytes! - a.bytes! || Number(a.kind === 'seen') - Number(b.kind === 'seen'));
}

/** The entries of the deepest directory that contains all of the span's files. */
export function overviewOf(span: Span) {
  const top = entriesIn(span, '/');
  const only = top.length === 1 && top[0]!.kind === 'seen' ? top[0]!.path : undefined;
  const entries = only ? entriesIn(span, only) : [];
  return entries.length > 0 ? { folder: only!, entries } : { folder: '/', entries: top };
}

/** The files that a higher layer overwrites or deletes, largest first. */
export function wastedIn(span: Span): readonly Entry[] {
  return nodesBelow(span.image.root)
    .flatMap((node) =>
      ownTotals(node).flatMap(([layer, { wasted }]) =>
        wasted > 0 && includes(span, layer)
          ? entryOf({ ...span, first: layer, last: layer }, node)
          : [],
      ),
    )
    .sort((a, b) => b.bytes! - a.bytes!);
}
