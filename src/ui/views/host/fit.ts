/** Levels of detail. The scene uses the first one at which its contents fit, so it never scrolls or clips. */
import { useLayoutEffect, useState, type RefObject } from 'react';
import type { HostModel } from './model';

/** Full cards, then compact ones, then fewer and fewer objects of each kind. */
const LIMITS = [Infinity, Infinity, 24, 16, 12, 10, 8, 6, 5, 4, 3, 2, 1];

export interface Fitted extends HostModel {
  readonly isCompact: boolean;
  /** The number of objects that were left out. */
  readonly hidden: number;
}

const countOf = ({ images, ports, networks, mounts }: HostModel) =>
  [images, images.flatMap(({ containers }) => containers), ports, networks, mounts].flat().length;

/** The last `limit` of the items that are in use, then of the others, in their original order. */
function pick<T>(items: readonly T[], limit: number, isInUse: (item: T) => boolean): T[] {
  const ranked = items.toSorted((a, b) => Number(isInUse(a)) - Number(isInUse(b)));
  const kept = new Set(ranked.slice(-limit));
  return items.filter((item) => kept.has(item));
}

/** `ports`: how many fit on the host's wall. */
export function atLevel(model: HostModel, level: number, ports: number): Fitted {
  const limit = LIMITS[level]!;
  const all = model.images.flatMap(({ containers }) => containers);
  const kept = pick(all, limit, ({ tone }) => tone !== 'stopped');
  const images = model.images.map((image) => ({
    ...image,
    containers: image.containers.filter((container) => kept.includes(container)),
  }));
  const isAttached = ({ members }: { readonly members: readonly string[] }) =>
    kept.some(({ id }) => members.includes(id));
  const few = Math.ceil(limit / 2);
  const shown = {
    images: pick(images, limit, ({ containers }) => containers.length > 0),
    ports: pick(model.ports, Math.max(1, ports), isAttached),
    networks: pick(model.networks, few, isAttached),
    mounts: pick(model.mounts, few, isAttached),
  };
  return { ...shown, isCompact: level > 0, hidden: countOf(model) - countOf(shown) };
}

/** Measures `box` before the browser paints. The search starts over whenever `key` changes. */
export function useLevel(box: RefObject<HTMLElement | null>, key: string): number {
  const [found, setFound] = useState({ key, level: 0 });
  const level = found.key === key ? found.level : 0;
  useLayoutEffect(() => {
    const contents = box.current?.querySelector<HTMLElement>('[data-fits]');
    if (!contents) return;
    const isTooTall = contents.offsetHeight > contents.parentElement!.clientHeight;
    // Full cards are joined by wires, which would cross a second row.
    const tops = [...contents.querySelectorAll('.host-container')].map(
      (card) => (card as HTMLElement).offsetTop,
    );
    const overflows = isTooTall || (level === 0 && new Set(tops).size > 1);
    // oxlint-disable-next-line react/set-state-in-effect -- Only the browser's layout tells what fits.
    if (overflows && level < LIMITS.length - 1) setFound({ key, level: level + 1 });
  }, [box, key, level]);
  return level;
}
