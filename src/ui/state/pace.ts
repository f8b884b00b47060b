/** The page's pace: when it is ready for the cluster's next update, and whether it has time for decoration. */
import { create } from 'zustand';
import { useCluster } from './cluster-store.ts';

/** A frame that is scrolled out of view, or a tab that has just been hidden, gets no animation frames. */
const NO_FRAME_MS = 100;
const QUICK_MS = 8;
/** A longer rest would leave the picture too old. */
const MAX_REST_MS = 150;
/** The time from an update to its frame at which the page is late, and at which it has recovered. */
const LATE_MS = 60;
const IN_TIME_MS = 35;
/** The weight of one update in the average, which is low so that a single slow frame changes nothing. */
const WEIGHT = 0.1;

/** True while frames are late. Pictures then change in place, without the motion between two states. */
export const useIsLate = create<boolean>(() => false);

let averageMs = 0;

export function noteFrame(tookMs: number): void {
  averageMs += WEIGHT * (Math.min(tookMs, 3 * LATE_MS) - averageMs);
  useIsLate.setState((wasLate) => averageMs > (wasLate ? IN_TIME_MS : LATE_MS));
}

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

function nextFrame(): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
      resolve();
    };
    const timer = setTimeout(end, NO_FRAME_MS);
    const frame = requestAnimationFrame(end);
  });
}

/** Whether React, which renders an update in a microtask, changes the document. */
async function changesDocument(): Promise<boolean> {
  let hasChanged = false;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(document, {
    subtree: true,
    childList: true,
    attributes: true,
    characterData: true,
  });
  await Promise.resolve();
  hasChanged ||= observer.takeRecords().length > 0;
  observer.disconnect();
  return hasChanged;
}

/** Waits until an update is on the screen, and then for as long again, which leaves time for keys and clicks. */
export async function afterDrawing(arrivedMs: number): Promise<void> {
  // A hidden tab draws nothing, and its timers may fire only once a minute.
  if (document.hidden || useCluster.getState().isStepped) return;
  // Most updates of an idle swarm change nothing on the screen, and a frame would cost more than they do.
  if (!(await changesDocument()) && performance.now() - arrivedMs < QUICK_MS)
    return noteFrame(performance.now() - arrivedMs);
  await nextFrame();
  // The frame's layout and painting come before the next task.
  await sleep(0);
  const tookMs = performance.now() - arrivedMs;
  noteFrame(tookMs);
  await sleep(Math.min(tookMs, MAX_REST_MS));
}
