/** The menu at a machine or a link: by right click, long press, or the menu key. */
import { useEffect, useLayoutEffect, useRef } from 'react';
import { host } from '../../state/cluster';
import { chaos, removeNode } from '../../state/session';
import { boxOf, zoomOf } from '../zoom';
import { useCluster } from '../../state/cluster-store';
import { select } from '../../state/page-store';
import { linkActions, nodeActions, possible, clusterActions, type Action } from './actions';

export type MenuAnchor = { readonly x: number; readonly y: number } & (
  | { readonly kind: 'node'; readonly node: string }
  | { readonly kind: 'link'; readonly from: string; readonly to: string }
  | { readonly kind: 'room' }
);

interface Props {
  readonly place: MenuAnchor;
  readonly close: () => void;
}

export function ActionMenu({ place, close }: Props) {
  const list = useRef<HTMLDivElement>(null);
  const actions = possible(useActions(place), host().can);
  useLayoutEffect(() => keepInside(list.current!), [place]);
  useEffect(() => {
    const before = document.activeElement;
    list.current?.querySelector('button')?.focus();
    return () => {
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }, []);
  const title = titleOf(place);
  return (
    <>
      <div className="menu-ground" onPointerDown={close} onContextMenu={close} />
      <div
        className="menu"
        role="menu"
        aria-label={`Actions on ${title}`}
        ref={list}
        style={{ left: place.x, top: place.y }}
        onKeyDown={(event) => moveFocus(event, close)}
      >
        <p className="menu-title">{title}</p>
        {actions.map(({ label, line }) => (
          <button
            key={line}
            type="button"
            role="menuitem"
            onClick={() => {
              close();
              void chaos(line);
            }}
          >
            {label} <code>chaos {line}</code>
          </button>
        ))}
        {place.kind !== 'room' && (
          <>
            {actions.length > 0 && <hr />}
            <button
              type="button"
              role="menuitem"
              onClick={() => {
                close();
                select(place);
              }}
            >
              Inspect
            </button>
          </>
        )}
        {place.kind === 'node' && host().can.own && (
          <button
            type="button"
            role="menuitem"
            onClick={() => {
              close();
              void removeNode(place.node);
            }}
          >
            Take away for good
          </button>
        )}
      </div>
    </>
  );
}

function titleOf(place: MenuAnchor): string {
  if (place.kind === 'room') return 'The whole room';
  return place.kind === 'node' ? place.node : `${place.from} and ${place.to}`;
}

function useActions(place: MenuAnchor): readonly Action[] {
  const nodes = useCluster((s) => s.nodes);
  const links = useCluster((s) => s.links);
  if (place.kind === 'node') {
    const node = nodes.find((n) => n.name === place.node);
    return node ? nodeActions(node) : [];
  }
  if (place.kind === 'room') return clusterActions(nodes);
  const find = (from: string, to: string) => links.find((l) => l.from === from && l.to === to);
  const { from, to } = place;
  return linkActions(from, to, find(from, to), find(to, from));
}

function keepInside(menu: HTMLElement): void {
  const box = boxOf(menu);
  const overX = box.right - innerWidth / zoomOf(menu) + 8;
  const overY = box.bottom - innerHeight / zoomOf(menu) + 8;
  if (overX > 0) menu.style.left = `${Math.max(8, box.left - overX)}px`;
  if (overY > 0) menu.style.top = `${Math.max(8, box.top - overY)}px`;
}

function moveFocus(event: React.KeyboardEvent<HTMLElement>, close: () => void): void {
  if (event.key === 'Escape' || event.key === 'Tab') {
    event.preventDefault();
    close();
    return;
  }
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
  if (step === 0) return;
  event.preventDefault();
  const items = [...event.currentTarget.querySelectorAll('button')];
  const at = items.indexOf(document.activeElement as HTMLButtonElement);
  items[(at + step + items.length) % items.length]?.focus();
}
