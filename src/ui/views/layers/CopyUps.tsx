/**
 * Copy-ups: a file on its way from the layer that had it into the container's own, and all of them in words.
 */
import { useEffect, useMemo, useRef, useState } from 'react';
import { useCluster } from '../../state/cluster-store';
import { copyUpsOf, sourceOf, type CopyUp } from './copy-ups';
import type { FileNode } from './file-tree';
import { lookAtPath } from './layers-store';
import { sizeText } from './sizes';

interface CopyUpsProps {
  readonly node: string;
  readonly container: string;
  readonly root: FileNode;
  readonly layers: number;
}

/** Wall time that a copy-up is shown on its way. */
const SHOWN_MS = 2600;

function useCopyUps(node: string, container: string): readonly CopyUp[] {
  const xray = useCluster((s) => s.copyUps);
  return useMemo(() => copyUpsOf(xray, node, container), [xray, node, container]);
}

/** Copy-ups on their way; those of before somebody looked are not shown again. */
export function Flights({ node, container, root, layers }: CopyUpsProps) {
  const all = useCopyUps(node, container);
  const [flying, setFlying] = useState<readonly CopyUp[]>([]);
  const seen = useRef(all[0]?.at ?? -1);
  useEffect(() => {
    const fresh = all.filter((one) => one.at > seen.current && one.type === 'file').slice(0, 3);
    if (all.length > 0) seen.current = all[0]!.at;
    if (fresh.length === 0) return;
    setFlying((had) => [...had, ...fresh].slice(-3));
  }, [all]);
  useEffect(() => {
    if (flying.length === 0) return undefined;
    const timer = setTimeout(() => setFlying([]), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [flying]);
  return (
    <div className="copy-up-lane">
      {flying.map((one, i) => (
        <Flight
          key={`${one.at} ${one.path}`}
          copyUp={one}
          from={sourceOf(root, one.path, layers)}
          place={i}
        />
      ))}
    </div>
  );
}

/** All of them in words. */
export function CopyUpList({ node, container, root, layers }: CopyUpsProps) {
  const files = useCopyUps(node, container).filter((one) => one.type === 'file');
  if (files.length === 0) return null;
  return (
    <ol className="copy-ups" aria-live="polite" aria-label="Copied up, newest first">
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

/** A file that is opened to be written anew has nothing that would need copying. */
function costOf({ bytes, us }: CopyUp): string {
  const time = us < 10_000 ? `${(us / 1000).toFixed(2)} ms` : `${Math.round(us / 1000)} ms`;
  return bytes === 0 ? `its name only, as it was emptied first` : `${sizeText(bytes)} in ${time}`;
}

interface FlightProps {
  readonly copyUp: CopyUp;
  readonly from: number | undefined;
  readonly place: number;
}

/** The file on its way from the layer that had it to the one on top, along an arc. */
function Flight({ copyUp, from, place }: FlightProps) {
  const self = useRef<HTMLDivElement>(null);
  const [way, setWay] = useState<{ top: number; height: number }>();
  useEffect(() => {
    const column = self.current?.closest('.stack-column');
    const middle = (layer: string) => {
      const card = column?.querySelector<HTMLElement>(layer)?.parentElement;
      return card ? card.offsetTop + card.offsetHeight / 2 : 0;
    };
    if (!column || from === undefined) return;
    const top = middle('[data-kind="upper"]');
    setWay({ top, height: middle(`[data-layer="${from}"]`) - top });
  }, [from]);
  const height = Math.max(way?.height ?? 0, 8);
  const bow = Math.min(44, 20 + height / 5);
  const arc = `M0 ${height} C ${bow} ${height}, ${bow} 0, 0 0`;
  const style = { top: way?.top ?? 0, '--place': place, '--way': `${height}px` };
  return (
    <div className="copy-up" ref={self} style={style as object} data-ready={way !== undefined}>
      <svg width="44" height={height} aria-hidden>
        <path d={arc} />
        <circle r="4" style={{ offsetPath: `path('${arc}')` }} />
      </svg>
      <code>{copyUp.path.split('/').at(-1)}</code>
    </div>
  );
}
