/** The room of a story's part, for fitting its words. */
import { useEffect, useRef, useState } from 'react';
import { observeSize } from '../../kit/use-size.ts';

/** A ref, its element's width in em, and the lines that the style gives a beat. */
export function useRoom<T extends Element>() {
  const ref = useRef<T>(null);
  const [room, setRoom] = useState(Infinity);
  const [lines, setLines] = useState(3);
  useEffect(() => {
    const element = ref.current!;
    return observeSize(element, ({ width }) => {
      // A closed list has no width to fit its words to.
      if (width === 0) return;
      const style = getComputedStyle(element);
      setRoom(width / parseFloat(style.fontSize));
      setLines(Number(style.getPropertyValue('--story-lines')) || 3);
    });
  }, []);
  return [ref, room, lines] as const;
}
