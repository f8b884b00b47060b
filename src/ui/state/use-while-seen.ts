/** A copy of the cluster's store for a picture. It isn't updated while the picture is hidden. */
import { useEffect, useState, type RefObject } from 'react';
import { createStore } from 'zustand';
import { useCluster } from './cluster-store.ts';

function makeCopy() {
  const source = createStore(() => useCluster.getState());
  return { source, catchUp: () => source.setState(useCluster.getState(), true) };
}

/** Pass the result to `ClusterSource`. `isCovered` means that another panel lies on top of the element. */
export function useWhileSeen(element: RefObject<Element | null>, isCovered = false) {
  const [{ source, catchUp }] = useState(makeCopy);
  useEffect(() => {
    let isInView = true;
    const follow = () => {
      const isSeen = isInView && !isCovered && !document.hidden;
      // The first state and that of a paused cluster cost one drawing, and a video is made of them.
      if (isSeen || useCluster.getState().clock.paused || !source.getState().ready) catchUp();
    };
    const observer = new IntersectionObserver((entries) => {
      isInView = entries.at(-1)!.isIntersecting;
      follow();
    });
    observer.observe(element.current!);
    document.addEventListener('visibilitychange', follow);
    const unsubscribe = useCluster.subscribe(follow);
    follow();
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', follow);
      unsubscribe();
    };
  }, [element, isCovered, source, catchUp]);
  return source;
}
