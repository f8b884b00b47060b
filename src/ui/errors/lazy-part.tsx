/**
 * Lazy components, loaded on first render or earlier while the page is idle. Unlike `React.lazy`, this
 * distinguishes a failed download from a render error.
 */
import { useEffect, useState, type ComponentType } from 'react';

type Fetch = () => Promise<NotLoaded | undefined>;

/** A download failed, because the network is down or the page is older than the server's files. */
export class NotLoaded extends Error {
  /** Retries the download. */
  readonly again: Fetch;

  constructor(message: string, again: Fetch) {
    super(message);
    this.again = again;
  }
}

type LazyPart<P> = ComponentType<P> & {
  /** Preloads the code, so that the component renders immediately. */
  readonly fetch: Fetch;
};

const parts: Fetch[] = [];

export function lazyPart<P extends object>(load: () => Promise<ComponentType<P>>): LazyPart<P> {
  let Part: ComponentType<P> | undefined;
  const fetch: Fetch = async () => {
    try {
      Part ??= await load();
      return undefined;
    } catch (error) {
      return new NotLoaded(String(error), fetch);
    }
  };
  parts.push(fetch);
  function Lazy(props: P) {
    const [answer, setAnswer] = useState<{ readonly error: NotLoaded | undefined }>();
    useEffect(() => {
      if (!Part) void fetch().then((error) => setAnswer({ error }));
    }, []);
    if (answer?.error) throw answer.error;
    return Part ? <Part {...props} /> : null;
  }
  return Object.assign(Lazy, { fetch });
}

/** Safari has no `requestIdleCallback`. */
const IDLE_MS = 200;
const idle = () =>
  new Promise<unknown>((resolve) => {
    // oxlint-disable-next-line no-restricted-globals -- guarded
    if ('requestIdleCallback' in window) requestIdleCallback(resolve);
    else setTimeout(resolve, IDLE_MS);
  });

/** Preloads all lazy components one by one, including nested ones, so that they work offline later. */
export async function fetchParts(isUrgent = false): Promise<void> {
  for (const fetch of parts) {
    if (!isUrgent) await idle();
    await fetch();
  }
}
