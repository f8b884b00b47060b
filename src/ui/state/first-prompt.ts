/** Holds back downloads that would compete with the simulator before the first prompt. */
import { useCluster } from './cluster-store.ts';

/**
 * The downloads start once the terminals have been quiet this long, so that a command typed ahead answers first.
 */
const QUIET_MS = 120;
/** The longest wait after the cluster has started. */
const LATEST_MS = 600;

let waiting: Promise<unknown> = Promise.resolve();
let postpone: (() => void) | undefined;

/** Makes `afterFirstPrompt` wait until the cluster has started or failed, and the terminals are quiet. */
export function putPromptFirst(): void {
  waiting = new Promise((resolve) => {
    const stop = useCluster.subscribe(({ ready, failure }) => {
      if (!ready && failure === undefined) return;
      stop();
      setTimeout(resolve, LATEST_MS);
      let quiet = setTimeout(resolve, QUIET_MS);
      postpone = () => {
        clearTimeout(quiet);
        quiet = setTimeout(resolve, QUIET_MS);
      };
    });
  }).then(() => (postpone = undefined));
}

export const noteTerminalOutput = (): void => postpone?.();

export const afterFirstPrompt = <T>(load: () => Promise<T>): Promise<T> => waiting.then(load);
