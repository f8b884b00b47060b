/**
 * Detects whether text continues below its scroll box. Many systems hide scroll bars, so a step can seem to end
 * early.
 */
import { useEffect, useRef, useState, type RefObject } from 'react';

/** Ignores the margin after the last line. */
const MARGIN = '0px 0px 24px';

/** Returns a ref for an empty element at the end of the text, and whether that element is out of view. */
export function useMoreBelow(box: RefObject<HTMLElement | null>) {
  const end = useRef<HTMLDivElement>(null);
  const [hasMore, setMore] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((seen) => setMore(!seen.at(-1)!.isIntersecting), {
      root: box.current,
      rootMargin: MARGIN,
    });
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, [box]);
  return [end, hasMore] as const;
}
