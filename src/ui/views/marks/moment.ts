/** The instant of virtual time that the marks are drawn for. */
import { useShallow } from 'zustand/react/shallow';
import { looksPaused, useCluster, type ClusterState } from '../../state/cluster-store.ts';
import { LAG_US } from '../../state/virtual-time.ts';

export interface Moment {
  readonly now: number;
  /** The wall time at which `now` was true, as `performance.now()` counts it. By default, that is now. */
  readonly atMs?: number;
  /** How fast virtual time runs from there on; 0 in a pause, a still and a frame of a video. */
  readonly speed: number;
  /** The factor by which journeys take more virtual time, so that they take the same time on the screen. */
  readonly stretch: number;
}

const MAX_SPEED = 50;

export const stillAt = (now: number): Moment => ({ now, speed: 0, stretch: 1 });

export function momentOf(state: ClusterState): Moment {
  const { clock, clockAt } = state;
  const stretch = looksPaused(state) ? 1 : Math.min(clock.speed, MAX_SPEED);
  if (clock.paused) return { ...stillAt(clock.now), stretch };
  return { now: clock.now - LAG_US * stretch, atMs: clockAt, speed: stretch, stretch };
}

export const hasRequests = ({ model: { inFlight } }: ClusterState): boolean =>
  inFlight.lives.length + inFlight.waiting.length + inFlight.failures.length > 0;

const REST = stillAt(0);

/** The cluster's moment. It follows the clock only while it is needed, so that an idle picture draws nothing. */
export const useMoment = (isNeeded: (state: ClusterState) => boolean = hasRequests): Moment =>
  useCluster(useShallow((state) => (isNeeded(state) ? momentOf(state) : REST)));

const TIMER_STEP_US = 250_000;

/** The time for countdowns, which don't need every update. */
export const useTimerTime = (isNeeded = true): number =>
  useCluster(({ clock: { now, paused } }) =>
    isNeeded ? now - (paused ? 0 : now % TIMER_STEP_US) : 0,
  );
