/** Holds back downloads that would compete with the simulator's code before the first prompt. */
import { useCluster } from './cluster-store';

/** The longest wait, once the cluster has started, for a busy page to become idle. */
const IDLE_MS = 200;
let waiting: Promise<unknown> = Promise.resolve();

/** Makes `afterFirstPrompt` wait until the cluster has started or failed, and the page has drawn it. */
export function putPromptFirst(): void {
  waiting = new Promise((resolve) => {
    const stop = useCluster.subscribe(({ ready, failure }) => {
      if (!ready && failure === undefined) return;
      stop();
      // Safari has no `requestIdleCallback`.
      if ('requestIdleCallback' in window) requestIdleCallback(resolve, { timeout: IDLE_MS });
      else setTimeout(resolve);
    });
  });
}

export const afterFirstPrompt = <T>(load: () => Promise<T>): Promise<T> => waiting.then(load);
