/** A copy of the cluster's store for a picture. It stands still while nobody can see the picture. */
import { useEffect, useState, type RefObject } from 'react';
import { createStore } from 'zustand';
import { useCluster } from './cluster-store';

/** Pass the result to `ClusterSource`. `isCovered` means that another panel lies on top of the element. */
export function useWhileSeen(element: RefObject<Element | null>, isCovered = false) {
  const [source] = useState(() => createStore(() => useCluster.getState()));
  useEffect(() => {
    let isInView = true;
    const follow = () => {
      const state = useCluster.getState();
      const isSeen = isInView && !isCovered && !document.hidden;
      // The first state and that of a paused cluster cost one drawing, and a video is made of them.
      if (isSeen || state.clock.paused || !source.getState().ready) source.setState(state, true);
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
  }, [element, isCovered, source]);
  return source;
}
