/** Downloads of the site's indexes, for components that can do without them. */
import { useEffect, useState } from 'react';

export const fetchJson = async <T>(path: string) => (await (await fetch(path)).json()) as T;

/** Makes a hook that downloads something once, when it is first needed. */
export function downloadHook<T>(load: () => Promise<T>) {
  let loading: Promise<T> | undefined;
  return function useDownload(isNeeded: boolean): T | undefined {
    const [value, setValue] = useState<T>();
    useEffect(() => {
      if (!isNeeded) return;
      (loading ??= load()).then(
        (loaded) => setValue(() => loaded),
        // Nothing else depends on it, and the next use tries again.
        () => (loading = undefined),
      );
    }, [isNeeded]);
    return isNeeded ? value : undefined;
  };
}
