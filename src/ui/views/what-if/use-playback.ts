/** The clock of a what-if, which never runs ahead of the simulation. */
import { useEffect, useState } from 'react';
import { FRAME_US } from '../../../host/index.ts';
import type { Fork } from '../../../model/index.ts';
import { remote } from './remote.ts';

/** Playback takes at most this long. */
const PLAY_MS = 12_000;

/**
 * Returns the frame that both sides are at. If one is wanted that `forks` don't have yet, the picture follows the
 * simulation up to it. With reduced motion, playback starts at the end, and nothing is `shown` until then.
 */
export function usePlayback(last: number, forks: readonly Fork[] | undefined) {
  const ready = forks ? Math.min(...forks.map(({ frames }) => frames.length)) - 1 : -1;
  const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
  const [wanted, setFrame] = useState(isStill ? Infinity : 0);
  // The parameter can change the length.
  const frame = Math.min(wanted, isStill || ready < 0 ? last : ready);
  const [wantsToPlay, setPlaying] = useState(true);
  const isPlaying = wantsToPlay && frame < last;
  const canAdvance = isPlaying && frame < ready;
  const ms = Math.min(FRAME_US / 1000, PLAY_MS / last);
  const speed = canAdvance ? FRAME_US / 1000 / ms : 0;
  useEffect(() => {
    if (!canAdvance) return undefined;
    const timer = setInterval(() => setFrame((at) => Math.min(last, at + 1)), ms);
    return () => clearInterval(timer);
  }, [canAdvance, last, ms]);
  // A second press leaves, even if the simulation hasn't got that far.
  const canFinish = wanted < last;
  useEffect(() => {
    remote.finish = canFinish ? () => setFrame(last) : undefined;
    return () => void (remote.finish = undefined);
  }, [canFinish, last]);
  const toggle = () => {
    setPlaying(!isPlaying);
    setFrame(frame === last ? 0 : frame);
  };
  const seek = (to: number) => {
    setPlaying(false);
    setFrame(to);
  };
  return { frame, shown: frame <= ready ? forks : undefined, isPlaying, speed, toggle, seek };
}
