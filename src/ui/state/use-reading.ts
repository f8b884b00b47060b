/** The hook with which views follow data that isn't in the model. A paused or hidden picture isn't polled. */
import { use, useEffect, useRef, useState } from 'react';
import { createStore, useStore } from 'zustand';
import { commandFacts, isEqual } from '../../model/index.ts';
import { currentMode } from './cluster.ts';
import { ClusterSource, useCluster } from './cluster-store.ts';
import { useCommands } from './command-store.ts';
import { SOON_MS, pauseAfter, startPoll } from './poll.ts';

/** Unlike a component's state, a store renders in the same pass as the cluster's update. */
function makeStore<T>() {
  const shown = createStore<{ subject?: string; value?: T | undefined }>(() => ({}));
  return shown;
}

/**
 * Reads again when the cluster advances, a command ends or the memoized `read` changes. The value is undefined
 * while it is unknown: until the first read of `subject` ends, and after a failed read.
 *
 * An unchanged value keeps its identity, unless it `isVolatile`. Such a value changes all the time, so it is
 * drawn with the simulator's next update instead of in a pass of its own.
 */
export function useReading<T>(
  subject: string,
  read: (last?: NoInfer<T>) => Promise<T | undefined>,
  { everyMs = 500, isVolatile = false } = {},
): T | undefined {
  const cluster = use(ClusterSource);
  const [shown] = useState(makeStore<T>);
  const latestRead = useRef(read);
  const readSoon = useRef<() => void>(undefined);
  useEffect(() => {
    latestRead.current = read;
    readSoon.current?.();
  }, [read]);
  useEffect(() => {
    let value = shown.getState().subject === subject ? shown.getState().value : undefined;
    const show = () => shown.setState({ subject, value });
    const take = (fresh: T | undefined) => {
      const canWait = isVolatile && value && !cluster.getState().clock.paused;
      if (isVolatile || !isEqual(fresh, value)) value = fresh;
      if (!canWait || currentMode() === 'real') show();
    };
    const poll = startPoll(async () => latestRead.current(value), take);
    // Each frame of a video needs current data.
    const request = (ms: number) => poll.request(cluster.getState().isStepped ? 0 : ms);
    readSoon.current = () => request(Math.min(everyMs, SOON_MS));
    const stops = [
      poll.stop,
      cluster.subscribe((state, before) => {
        show();
        const ms = pauseAfter(state, before, everyMs, currentMode() === 'real');
        if (ms < Infinity) request(ms);
      }),
      useCommands.subscribe((state, before) => {
        const isSeen = cluster.getState() === useCluster.getState();
        if (isSeen && lastEnd(state) !== lastEnd(before)) readSoon.current?.();
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [cluster, shown, subject, everyMs, isVolatile]);
  return useStore(shown, (s) => (s.subject === subject ? s.value : undefined));
}

const lastEnd = ({ traces }: ReturnType<typeof useCommands.getState>) =>
  traces?.length ? commandFacts(traces.at(-1)!).endedAt : undefined;
