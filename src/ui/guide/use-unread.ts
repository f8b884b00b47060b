/** Detection of unread text below a scroll box. Many systems hide scroll bars, so a step can seem to end early. */
import { useEffect, useRef, useState, type RefObject } from 'react';

/** Ignores the margin after the last line, and counts everything above the box as read. */
const MARGIN = '100000px 0px 20px';

/**
 * Returns a ref for an empty element at the end of some text, and whether the learner has yet to scroll that far.
 * `text` identifies the text: when it changes, the end counts as unread again.
 */
export function useUnread(box: RefObject<HTMLElement | null>, text: string) {
  const end = useRef<HTMLDivElement>(null);
  const [isUnread, setUnread] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        const isRead = entries.some(({ isIntersecting }) => isIntersecting);
        setUnread(!isRead);
        if (isRead) observer.disconnect();
      },
      { root: box.current, rootMargin: MARGIN },
    );
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, [box, text]);
  return [end, isUnread] as const;
}
