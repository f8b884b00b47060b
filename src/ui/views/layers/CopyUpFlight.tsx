/** A file traveling from its image layer to a writable layer. It follows virtual time. */
import { useEffect, useRef } from 'react';
import { useCluster } from '../../state/cluster-store.ts';
import { virtualNow } from '../../state/virtual-time.ts';
import { useIsStill } from '../../kit/theme/use-is-still.ts';

/** A copy-up takes milliseconds, so the drawing stretches it to this long at any speed. */
const FLIGHT_US = 1_800_000;

interface Props {
  readonly from: DOMRect;
  readonly to: DOMRect;
  readonly startedAt: number;
}

export function CopyUpFlight({ from, to, startedAt }: Props) {
  const self = useRef<HTMLElement>(null);
  // Remembered so that a higher speed doesn't replay a flight that has ended.
  const landedAt = useRef(Infinity);
  const pausedAt = useCluster((s) => (s.clock.paused ? s.clock.now : undefined));
  const isStill = useIsStill();
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  useEffect(() => {
    let frame = 0;
    const draw = () => {
      const state = useCluster.getState();
      const { speed } = state.clock;
      const now = virtualNow(state);
      const part = Math.max(0, (now - startedAt) / (FLIGHT_US * Math.max(1, speed)));
      if (part >= 1) landedAt.current = Math.min(landedAt.current, now);
      const isFlying = !isStill && Number.isFinite(speed) && now < landedAt.current;
      const element = self.current;
      if (!element) return;
      element.hidden = !isFlying;
      if (!isFlying) return;
      const eased = part * part * (3 - 2 * part);
      element.style.translate = `${dx * eased}px ${dy * eased}px`;
      if (pausedAt === undefined) frame = requestAnimationFrame(draw);
    };
    draw();
    return () => cancelAnimationFrame(frame);
  }, [startedAt, pausedAt, isStill, dx, dy]);
  const { x: left, y: top, width, height } = from;
  return <i ref={self} className="layers-flight" hidden style={{ left, top, width, height }} />;
}
