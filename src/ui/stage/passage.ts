/** Plays a stretch of a run that is known already, and stops time at its very end. */
import { host, simulated } from '../state/cluster';
import { repeating } from '../state/seek';
import type { Cue, Span } from './show';

const LOOK_MS = 50;
/** So much wall time before the end the rest is skipped: what comes behind it must not be seen. */
const BRAKE_MS = 200;

export const shortly = () => new Promise((resolve) => setTimeout(resolve, LOOK_MS));

export const pauseAt = (at: number): Promise<void> => repeating(host().seek(at), at);

export async function playPassage({ from, to }: Span, cue: Cue): Promise<void> {
  await pauseAt(from);
  for (let isFirst = true; !cue.isHurried(); isFirst = false) {
    const { now, speed } = await simulated().clock();
    if (cue.isDropped()) return;
    if (now + BRAKE_MS * 1000 * speed >= to) break;
    if (isFirst) host().resume();
    await shortly();
  }
  await pauseAt(to);
}
