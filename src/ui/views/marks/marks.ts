/** All marks of requests at one moment. They are a function of the facts and of virtual time. */
import type { InFlightFacts } from '../../../model/index.ts';
import { crossingsOf, isAnswered, journeyOf, sampled } from './lives.ts';
import type { Moment } from './moment.ts';
import type { Sprite } from './sprites.ts';
import { badgesOf, queuesOf, type Badge, type Queue } from './strips.ts';
import type { Ways } from './ways.ts';

export interface Marks {
  readonly sprites: readonly Sprite[];
  readonly queues: readonly Queue[];
  readonly badges: readonly Badge[];
}

export interface Requests {
  readonly facts: InFlightFacts;
  readonly ways: Ways;
  /** The nodes that are drawn as powered off or frozen. */
  readonly dead: readonly string[];
}

/** The usual time between two updates. A dot that arrives before the next one needs its ring by then. */
const UPDATE_US = 100_000;

/** Without `hasJourneys`, as for reduced motion, nothing travels. */
export function marksAt(
  { facts, ways, dead }: Requests,
  moment: Moment,
  hasJourneys = true,
): Marks {
  const { now, speed } = moment;
  // In slow motion, requests are slow too.
  const stretch = Math.max(1, moment.stretch);
  // An answer may still be on its stretched way when its node dies.
  const lives = sampled(facts.lives, ways, stretch).filter(
    (life) => !isAnswered(life) || !(dead.includes(life.entry) || dead.includes(life.place.node)),
  );
  const queues = queuesOf(facts, ways, now + UPDATE_US * speed);
  const waiting = facts.waiting.flatMap(({ oldest }) => oldest);
  const sprites = [
    ...crossingsOf([...waiting, ...lives], ways, now, stretch),
    ...(hasJourneys ? lives.flatMap((life) => journeyOf(life, ways, now, stretch)) : []),
    ...queues.flatMap(({ rings }) => rings),
  ];
  return { sprites, queues, badges: badgesOf(facts, ways, now) };
}
