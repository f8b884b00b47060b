/** The simulation clock. While time runs, it is extrapolated between updates; while paused, no timer runs. */
import { useEffect, useRef } from 'react';
import { t } from '../../i18n/index.ts';
import { looksPaused, useCluster } from '../state/cluster-store.ts';
import { formatTime, LAG_US, virtualNow } from '../state/virtual-time.ts';

const REDRAW_MS = 100;

export function Clock() {
  const element = useRef<HTMLTimeElement>(null);
  const pausedAt = useCluster((s) => (s.clock.paused ? s.clock.now : undefined));
  const isStepped = useCluster((s) => s.isStepped);
  const speed = useCluster((s) => s.clock.speed);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const draw = () => {
      const state = useCluster.getState();
      const now = virtualNow(state);
      const text = formatTime(now, looksPaused(state) || speed < 1);
      if (element.current && element.current.textContent !== text)
        element.current.textContent = text;
      // The next second shares its frame with the heartbeats' dots.
      const secondMs = speed === 1 ? 1000 - (((now - LAG_US) / 1000) % 1000) : 0;
      if (pausedAt === undefined) timer = setTimeout(draw, Math.max(REDRAW_MS, secondMs));
    };
    draw();
    return () => clearTimeout(timer);
  }, [pausedAt, isStepped, speed]);
  return (
    <time
      className="clock"
      translate="no"
      ref={element}
      title={t`Time since the cluster started`}
    />
  );
}
