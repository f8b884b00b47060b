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
export const useIsNarrow = hookFor('(max-width: 720px)');
// untranslated: CSS
export const useIsPhone = hookFor('(max-width: 720px) and (pointer: coarse)');
