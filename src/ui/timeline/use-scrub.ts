/** Drawing the now marker along the strip: the cluster follows it into the past, and back. */
import { useRef, useState, type PointerEvent } from 'react';
import { host } from '../state/cluster';
import { useCluster } from '../state/cluster-store';
import { seekTo } from '../state/seek';
import type { TimeRange } from './marks';

/** So much of the strip's height is a sloppy click still. */
const CLICK_PX = 3;

export function useScrub(range: TimeRange) {
  /** Where the marker is held; undefined while it is not. */
  const [held, setHeld] = useState<number>();
  const from = useRef(0);

  const timeAt = (event: PointerEvent<HTMLElement>) => {
    const { left, width } = event.currentTarget.getBoundingClientRect();
    const share = (event.clientX - left) / width;
    const { clock, knownUntil } = useCluster.getState();
    const end = Math.max(clock.now, knownUntil ?? 0);
    const at = range.from + share * (range.to - range.from);
    return Math.round(Math.min(end, Math.max(0, at)));
  };

  return {
    held,
    handlers: {
      onPointerDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0 || !host().can.rewind) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        from.current = event.clientX;
        setHeld(timeAt(event));
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => {
        if (held === undefined) return;
        const at = timeAt(event);
        setHeld(at);
        if (Math.abs(event.clientX - from.current) > CLICK_PX) void seekTo(at);
      },
      onPointerUp: (event: PointerEvent<HTMLElement>) => {
        if (held === undefined) return;
        void seekTo(timeAt(event)).finally(() => setHeld(undefined));
      },
      onPointerCancel: () => setHeld(undefined),
    },
  };
}
