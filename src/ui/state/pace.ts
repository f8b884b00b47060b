/** The page's pace: when it is ready for the cluster's next update. */
import { useCluster } from './cluster-store';

/** A frame that is scrolled out of view, or a tab that has just been hidden, gets no animation frames. */
const NO_FRAME_MS = 100;
/** A longer rest would leave the picture too old. */
const MAX_REST_MS = 150;

/** Resolves in the first task after the next frame. */
function afterFrame(): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
      setTimeout(resolve);
    };
    const timer = setTimeout(end, NO_FRAME_MS);
    const frame = requestAnimationFrame(end);
  });
}

/** Waits until an update is on the screen, and then for as long again, which leaves time for keys and clicks. */
export async function afterDrawing(arrivedMs: number): Promise<void> {
  // A hidden tab draws nothing, and its timers may fire only once a minute.
  if (document.hidden || useCluster.getState().isStepped) return;
  await afterFrame();
  const restMs = Math.min(performance.now() - arrivedMs, MAX_REST_MS);
  await new Promise((resolve) => setTimeout(resolve, restMs));
}
