/** A container's most recent copy-ups, as text. */
import { useMemo } from 'react';
import { useCluster } from '../../state/cluster-store';
import { copyUpsOf, durationText, sourceOf, type CopyUp } from './copy-ups';
import type { FileNode } from './file-tree';
import { lookAtPath } from './layers-store';
import { sizeText } from './sizes';

interface Props {
  readonly node: string;
  readonly container: string;
  readonly root: FileNode;
  readonly layers: number;
}

export function CopyUpList({ node, container, root, layers }: Props) {
  const events = useCluster((s) => s.copyUps);
  const files = useMemo(
    () => copyUpsOf(events, node, container).filter(({ type }) => type === 'file'),
    [events, node, container],
  );
  if (files.length === 0) return null;
  return (
    <ol className="copy-ups" aria-live="polite" aria-label="Copy-ups, newest first">
      {files.slice(0, 5).map((one) => (
        <li key={`${one.at} ${one.path}`}>
          <button type="button" onClick={() => lookAtPath(one.path)}>
            <code>{one.path}</code>
          </button>{' '}
          copied up from layer {(sourceOf(root, one.path, layers) ?? 0) + 1}: {costOf(one)}
        </li>
      ))}
    </ol>
  );
}

/** A file that is truncated when it is opened has no data to copy. */
function costOf({ bytes, us }: CopyUp): string {
  return bytes === 0 ? 'metadata only' : `${sizeText(bytes)} in ${durationText(us)}`;
}
