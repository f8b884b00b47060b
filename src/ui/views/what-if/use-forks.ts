/** Computes both sides of a what-if, and again whenever its parameter changes. Nothing is interpolated. */
import { useEffect, useRef, useState } from 'react';
import { playBoth, type Sides, type WhatIf } from '../../../labs/texts';
import type { Source } from './sources';

/** `progress` is undefined while the cluster is being prepared. */
interface Computation extends Partial<Sides> {
  readonly value: number;
  /** Whether `forks` has all frames. */
  readonly isComplete?: boolean;
  readonly error?: Error;
}

/** While the slider moves, only the value that it rests on is computed. */
const REST_MS = 200;
/** New frames wait this long. Only one such wait runs at a time, so a slow page takes larger batches. */
const BATCH_MS = 100;

export function useForks(source: Source, whatIf: WhatIf, value: number): Computation {
  const [state, setState] = useState<Computation>();
  const isFirst = useRef(true);
  useEffect(() => {
    const stop = new AbortController();
    const { signal } = stop;
    let batch: ReturnType<typeof setTimeout> | undefined;
    const take = (next: Omit<Computation, 'value'>) => {
      clearTimeout(batch);
      batch = undefined;
      if (!signal.aborted) setState({ ...next, value });
    };
    const onNews = (read: () => Sides) => void (batch ??= setTimeout(() => take(read()), BATCH_MS));
    const compute = () =>
      void source
        .use((host) => playBoth(host, whatIf, value, { signal, onNews }))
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
  }, [source, whatIf, value]);
  return state?.value === value ? state : { value };
}
