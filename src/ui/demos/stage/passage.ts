/** Replays a span of a known run and pauses exactly at its end. */
import { host, simulated } from '../../state/cluster.ts';
import { repeating } from '../../state/seek.ts';
import type { Cue } from '../../kit/playhead.ts';
import type { Span } from '../../lab-state/show.ts';

const LOOK_MS = 50;
/** Seek to the end when it is this close in wall time, so that playback never overshoots. */
const BRAKE_MS = 200;

export const shortly = () => new Promise((resolve) => setTimeout(resolve, LOOK_MS));

export async function pauseAt(at: number): Promise<void> {
  await repeating(host().seek(at, 'play'), at);
}

/** The cluster must be paused at the start of the span. */
export async function playPassage({ to }: Span, cue: Cue): Promise<void> {
  for (let isFirst = true; !cue.isHurried(); isFirst = false) {
    const { now, speed } = await simulated().clock();
    if (cue.isDropped()) return;
    if (now + BRAKE_MS * 1000 * speed >= to) break;
    if (isFirst) host().resume();
    await shortly();
  }
  await pauseAt(to);
}
