/** The pictures of a video. The paused cluster is moved to each frame's time, and the stage is drawn there. */
import { host, simulated } from '../../state/cluster.ts';
import { syncState } from '../../state/cluster-waits.ts';
import { frontTerminal } from '../../terminal/terminal-session.ts';
import { advanceVideo, useStage } from '../../lab-state/stage-store.ts';
import type { Frame } from './video-frames.ts';

/** A view needs a few rounds to read, render and measure itself. One that never rests is drawn after this many. */
const MAX_ROUNDS = 6;

export class Canceled extends Error {}

/** Throws `Canceled` when the user cancels the export. */
export async function* picturesOf(
  frames: readonly Frame[],
  stage: HTMLElement,
  camera: () => Promise<HTMLCanvasElement>,
): AsyncGenerator<HTMLCanvasElement> {
  for (const [i, { moment, at, speed, count }] of frames.entries()) {
    if (!useStage.getState().isRecordingVideo) throw new Canceled();
    advanceVideo(moment, Math.floor((100 * i) / frames.length));
    // The cluster stays paused. The speed decides how the views draw messages.
    host().setSpeed(speed);
    await host().seek(at, 'play');
    await syncState();
    if (stage.querySelector('.xterm')) await frontTerminal().drawn();
    await settled(stage);
    const picture = await camera();
    for (let shown = 0; shown < count; shown++) yield picture;
  }
}

/** Waits for a repaint in which the stage doesn't change, and no view is waiting for data. */
async function settled(stage: HTMLElement): Promise<void> {
  let hasChanged = true;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(stage, {
    subtree: true,
    childList: true,
    attributes: true,
    characterData: true,
  });
  for (let round = 0; hasChanged && round < MAX_ROUNDS; round++) {
    hasChanged = simulated().pendingLooks > 0;
    // The cluster answers calls in order, so this waits for the reads before it.
    while (simulated().pendingLooks > 0) await simulated().clock();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    hasChanged ||= simulated().pendingLooks > 0;
  }
  observer.disconnect();
}
