/** Gradual drawing of a long table. Drawing a full class at once would hold up input. */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';

/**
 * The number of rows to draw. It grows by `stepAt(count)` in each frame until it exceeds `total`, and is infinite
 * once the page has been printed.
 */
export function useGradual(total: number, stepAt: (count: number) => number): number {
  const [count, setCount] = useState(() => stepAt(0));
  const next = count > total ? undefined : count + stepAt(count);
  useEffect(() => {
    if (next === undefined) return undefined;
    const frame = requestAnimationFrame(() => setCount(next));
    const print = () => flushSync(() => setCount(Infinity));
    addEventListener('beforeprint', print);
    return () => {
      cancelAnimationFrame(frame);
      removeEventListener('beforeprint', print);
    };
  }, [next]);
  return count;
}
