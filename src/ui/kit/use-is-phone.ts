/** The breakpoint of a narrow window. Only a touch screen gets the phone's layout there. */
import { useSyncExternalStore } from 'react';

function hookFor(media: string): () => boolean {
  const query = matchMedia(media);
  const follow = (changed: () => void) => {
    query.addEventListener('change', changed);
    return () => query.removeEventListener('change', changed);
  };
  return function useMatches() {
    return useSyncExternalStore(follow, () => query.matches);
  };
}

// untranslated: CSS
const NARROW = '(max-width: 720px)';
export const isNarrow = (): boolean => matchMedia(NARROW).matches;
export const useIsNarrow = hookFor(NARROW);
// untranslated: CSS
export const useIsPhone = hookFor('(max-width: 720px) and (pointer: coarse)');
