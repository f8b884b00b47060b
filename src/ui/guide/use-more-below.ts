/** Whether a text goes on below its box. Many systems hide scroll bars, and a step may seem to end where it is cut. */
import { useEffect, useRef, useState, type RefObject } from 'react';

/** The margin behind the last line is nothing to read. */
const MARGIN = '0px 0px 24px';

/** The first is for an empty element at the text's end. */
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
