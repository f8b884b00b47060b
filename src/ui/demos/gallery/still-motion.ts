/** The motion of a still: its timers run up to the pause once, and its last few requests repeat. */
import { SECOND_US } from '../../../lib/base/index.ts';
import type { InFlightFacts, RequestLife, Scene, SceneNode } from '../../../model/index.ts';

/** The timers start this long before the pause. */
export const LEAD_US = 4 * SECOND_US;
/** A journey takes less than two laps of this length. */
const MIN_LAP_US = SECOND_US;

/** The scene with its timers as they were `us` earlier, or at their start if that is later. */
export function rewound(scene: Scene, us: number): Scene {
  const { now = 0, timers = [], partitions } = scene;
  const starts = timers.map(({ countdown }) => countdown?.startedAt ?? 0);
  const earlier = (node: SceneNode): SceneNode => {
    const { timer, waited, power } = node;
    if (!timer || !waited || power !== 'on') return node;
    return { ...node, timer: timer * Math.max(0, 1 - us / SECOND_US / waited) };
  };
  return {
    ...scene,
    now: Math.min(now, Math.max(now - us, ...starts)),
    partitions: partitions.map((nodes) => nodes.map(earlier)),
  };
}

const delayed = (life: RequestLife, us: number): RequestLife => ({
  ...life,
  id: `${life.id} ${us}`,
  sentAt: life.sentAt + us,
  ...(life.deadline !== undefined && { deadline: life.deadline + us }),
  ...(life.endedAt !== undefined && { endedAt: life.endedAt + us }),
});

/** The requests `us` after the still appeared. Each lap ends with the requests of the still itself. */
export function repeated(inFlight: InFlightFacts, now: number, us: number): InFlightFacts {
  const { lives, waiting, failures } = inFlight;
  const lapUs = Math.max(MIN_LAP_US, ...lives.map(({ sentAt }) => now - sentAt));
  const shift = Math.ceil(us / lapUs) * lapUs;
  const ended = lives.filter(({ endedAt }) => endedAt !== undefined);
  return {
    lives: [
      ...[2, 1].flatMap((laps) => ended.map((life) => delayed(life, shift - laps * lapUs))),
      ...lives.map((life) => delayed(life, shift)),
    ],
    waiting: waiting.map((each) => ({
      ...each,
      oldest: each.oldest.map((life) => delayed(life, shift)),
    })),
    failures: failures.map((badge) => ({ ...badge, lastAt: badge.lastAt + us })),
  };
}
