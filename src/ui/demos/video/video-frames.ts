/** The plan of a video: the virtual time that each frame shows. It depends only on the run. */
import { t } from '../../../i18n/index.ts';
import { SECOND_US } from '../../../lib/base/index.ts';
import type { Span } from '../../lab-state/show.ts';

export const FRAME_RATE = 25;

/** A moment of a show. It plays at `speed`, and then its last frame is held so that the caption can be read. */
export interface Shot extends Span {
  readonly speed: number;
  readonly holdSeconds: number;
}

export interface Frame {
  /** The index of the shot. */
  readonly moment: number;
  readonly at: number;
  readonly speed: number;
  /** The number of video frames that show this picture. */
  readonly count: number;
}

export function framesOf(shots: readonly Shot[]): Frame[] {
  return shots.flatMap(({ from, to, speed, holdSeconds }, moment) => {
    const stepUs = (speed * SECOND_US) / FRAME_RATE;
    const playing = Array.from({ length: Math.ceil((to - from) / stepUs) }, (_, i) => ({
      moment,
      at: from + i * stepUs,
      speed,
      count: 1,
    }));
    // As in a pause on the stage, the last frame doesn't stretch the requests' journeys.
    return [...playing, { moment, at: to, speed: 1, count: Math.ceil(holdSeconds * FRAME_RATE) }];
  });
}

/** Why this browser can't export video, or undefined if it can. */
export function videoRefusal(): string | undefined {
  if ('VideoEncoder' in globalThis) return undefined;
  return isSecureContext
    ? t`This browser can’t export video, because it doesn’t support WebCodecs.`
    : t`Browsers can export video only over HTTPS or from localhost, and this page uses plain HTTP.`;
}
