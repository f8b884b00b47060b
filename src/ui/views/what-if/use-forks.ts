/** Computes both sides of a what-if, and again whenever `play` changes. Nothing is interpolated. */
import { useEffect, useRef, useState } from 'react';
import type { SimulatedHost } from '../../../host/index.ts';
import type { Sides, Watch } from '../../../labs/texts.ts';
import type { Fork } from '../../../model/index.ts';
import type { Source } from './sources.ts';

export type Play = (host: SimulatedHost, watch: Watch) => Promise<readonly Fork[]>;

/** `progress` is undefined while the cluster is being prepared. */
interface Computation extends Partial<Sides> {
  readonly play: Play;
  /** Whether `forks` has all frames. */
  readonly isComplete?: boolean;
  readonly error?: Error;
}

/** While the slider moves, only the value that it rests on is computed. */
const REST_MS = 200;
/** New frames wait this long. Only one such wait runs at a time, so a slow page takes larger batches. */
const BATCH_MS = 100;

export function useForks(source: Source, play: Play): Computation {
  const [state, setState] = useState<Computation>();
  const isFirst = useRef(true);
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    let batch: ReturnType<typeof setTimeout> | undefined;
    const take = (next: Omit<Computation, 'play'>) => {
      clearTimeout(batch);
      batch = undefined;
      if (!signal.aborted) setState({ ...next, play });
    };
    const onNews = (read: () => Sides) => void (batch ??= setTimeout(() => take(read()), BATCH_MS));
    const compute = () =>
      void source
        .use((host) => play(host, { signal, onNews }))
        .then(
          (forks) => take({ forks, isComplete: true }),
          (error: Error) => take({ error }),
        );
    const timer = setTimeout(compute, isFirst.current ? 0 : REST_MS);
    isFirst.current = false;
    return () => {
      stop.abort();
      clearTimeout(timer);
      clearTimeout(batch);
    };
  }, [source, play]);
  return state?.play === play ? state : { play };
}
