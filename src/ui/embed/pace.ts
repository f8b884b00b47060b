/** Runs an embedded cluster only while it is visible or a script is waiting on it, unless it has been paused. */
import { create } from 'zustand';
import { host } from '../state/cluster.ts';

interface Pace {
  readonly isSeen: boolean;
  /** Paused by the reader or a script. */
  readonly isStopped: boolean;
  /** The number of pending waits. */
  readonly waits: number;
}

export const usePace = create<Pace>(() => ({ isSeen: false, isStopped: false, waits: 0 }));

const runs = ({ isSeen, isStopped, waits }: Pace) => !isStopped && (isSeen || waits > 0);

/** Starts controlling the cluster's clock. */
export function keepPace(): void {
  const settle = () => (runs(usePace.getState()) ? host().resume() : host().pause());
  usePace.subscribe((now, before) => {
    if (runs(now) !== runs(before)) settle();
  });
  settle();
}

export const stopTime = (isStopped: boolean): void => usePace.setState({ isStopped });

/** Keeps the cluster running during `work`, even when off screen. */
export async function whileItRuns<T>(work: () => Promise<T>): Promise<T> {
  const count = (by: number) => usePace.setState(({ waits }) => ({ waits: waits + by }));
  count(1);
  try {
    return await work();
  } finally {
    count(-1);
  }
}

/** Tracks whether this document is visible in the top-level window. */
export function watchSight(): void {
  let isNear = false;
  const tell = () => usePace.setState({ isSeen: isNear && !document.hidden });
  new IntersectionObserver(([entry]) => {
    isNear = entry?.isIntersecting === true;
    tell();
  }).observe(document.documentElement);
  document.addEventListener('visibilitychange', tell);
}

/** Resolves once the embed is visible or a script calls it. */
export function firstWanted(): Promise<void> {
  return new Promise((resolve) => {
    const isWanted = ({ isSeen, waits }: Pace) => isSeen || waits > 0;
    if (isWanted(usePace.getState())) return resolve();
    const stop = usePace.subscribe((pace) => {
      if (!isWanted(pace)) return;
      stop();
      resolve();
    });
  });
}
