/** Files as the container, or the image at one layer, shows them, with what one may ask of them. */
import { useMemo, useState } from 'react';
import { FileRows } from './FileRows';
import { findNode, type FileNode } from './file-tree';
import { showOnlyChanges, useLayers } from './layers-store';
import { foldersTo, rowsOf, type Row } from './rows';

interface Props {
  readonly root: FileNode;
  /** The highest layer. */
  readonly top: number;
  /** The layer that is looked at. */
  readonly at: number;
  /** Read-only layers. */
  readonly layers: number;
  readonly container: boolean;
  /** The instruction that made the layer that is looked at. */
  readonly madeBy: string | undefined;
}

export function FileList({ root, top, at, layers, container, madeBy }: Props) {
  const chosen = useLayers((s) => s.onlyChanges);
  const onlyChanges = chosen ?? (at === layers && root.touches(at));
  const path = useLayers((s) => s.path);
  const [filter, setFilter] = useState('');
  const [open, setOpen] = useState<ReadonlySet<string>>(new Set());
  // Folders that lead to what this layer does are open from the start.
  const leading = useMemo(() => pathsOf(foldersTo(root, at, 40)), [root, at]);
  const [touched, setTouched] = useState<ReadonlySet<string>>(new Set());
  const rows = useMemo(() => {
    const nodes = new Set<FileNode>();
    for (const each of [...open, ...leading]) {
      if (leading.has(each) === touched.has(each) && !open.has(each)) continue;
      const node = findNode(root, each);
      if (node) nodes.add(node);
    }
    return rowsOf(root, { top: at, layer: at, onlyChanges, open: nodes, filter });
  }, [root, at, onlyChanges, open, leading, touched, filter]);
  const toggle = (row: Row) => {
    const its = row.node.path;
    if (leading.has(its)) setTouched(flip(touched, its));
    else setOpen(flip(open, its));
  };
  const title = at === top ? (container ? 'What the container sees' : 'What the image shows') : '';
  return (
    <section className="files" aria-label="Files">
      <header>
        <h2>{title || `As of layer ${at + 1}`}</h2>
        <label>
          <input
            type="checkbox"
            checked={onlyChanges}
            onChange={(event) => showOnlyChanges(event.target.checked)}
          />
          only what {at === layers ? 'the container' : `layer ${at + 1}`} changed
        </label>
        <input
          type="search"
          placeholder="Find a path"
          aria-label="Find a path"
          value={filter}
          onChange={(event) => setFilter(event.target.value)}
        />
        {madeBy !== undefined && at !== top && (
          <code className="files-made" title={madeBy}>
            {madeBy}
          </code>
        )}
      </header>
      {rows.length === 0 ? (
        <p className="files-none">
          {filter !== ''
            ? 'No path with these letters.'
            : at === layers
              ? 'Nothing was written yet. What a container writes, changes or deletes shows here.'
              : 'This layer holds no file that can be shown.'}
        </p>
      ) : (
        <FileRows {...{ rows, top, at, layers, toggle }} chosen={path} />
      )}
    </section>
  );
}

function flip(set: ReadonlySet<string>, item: string): ReadonlySet<string> {
  const next = new Set(set);
  if (!next.delete(item)) next.add(item);
  return next;
}

function pathsOf(nodes: ReadonlySet<FileNode>): ReadonlySet<string> {
  return new Set([...nodes].map((node) => node.path));
}
