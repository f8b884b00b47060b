/** Lazy drawing of the grid's rows. A full class has tens of thousands of cells, and few of them are in sight. */
import { useCallback, useState } from 'react';
import { flushSync } from 'react-dom';

/** A ref, and whether its element has been on the screen or has been printed. */
export function useSeen(isSeenAtOnce: boolean) {
  const [wasSeen, setSeen] = useState(isSeenAtOnce);
  const watch = useCallback((element: HTMLElement) => {
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) setSeen(true);
    });
    const print = () => flushSync(() => setSeen(true));
    observer.observe(element);
    addEventListener('beforeprint', print);
    return () => {
      observer.disconnect();
      removeEventListener('beforeprint', print);
    };
  }, []);
  return [wasSeen ? undefined : (watch as (element: HTMLElement | null) => void), wasSeen] as const;
}
