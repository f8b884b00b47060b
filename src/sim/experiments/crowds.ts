/**
 * Gossip among more members than a room has machines: how a rumour spreads beat by beat, and what members
 * that are too busy to listen do to the others, with and without Lifeguard.
 */
import { RandomStream, SECOND_US } from '../../lib/base';
import { Crowd, LAN_CONFIG, PLAIN_SWIM, predictSpread } from '../../cluster/gossip';

export interface Rumor {
  /** For each member the beat at which it had heard; 0 is where it began, undefined never. */
  readonly heardAt: readonly (number | undefined)[];
  /** Who told it; -1 for where it began. */
  readonly toldBy: readonly number[];
  /** Share of the members that theory expects to know after each beat. */
  readonly predicted: readonly number[];
}

const BEATS_MAX = 24;

export function spreadRumor(members: number, seed: number): Rumor {
  const crowd = new Crowd({ members, seed });
  const beat = LAN_CONFIG.gossipIntervalUs;
  // Between two beats, so that each round is one.
  crowd.run(3 * beat + beat / 2);
  const origin = new RandomStream(seed, 'origin').below(members);
  const number = crowd.startRumor(origin);
  const heardAt: (number | undefined)[] = crowd.members.map((_, i) =>
    i === origin ? 0 : undefined,
  );
  const toldBy = crowd.members.map(() => -1);
  let beats = 0;
  while (beats < BEATS_MAX && heardAt.includes(undefined)) {
    crowd.run(beat);
    beats++;
    crowd.members.forEach(({ list }, i) => {
      const belief = list.members.get(`m${origin}`)!;
      if (heardAt[i] !== undefined || belief.incarnation < number) return;
      heardAt[i] = beats;
      toldBy[i] = Number(belief.heardFrom);
    });
  }
  return { heardAt, toldBy, predicted: predictSpread(members, LAN_CONFIG.gossipNodes, 0, beats) };
}

export interface FalseDeath {
  /** Seconds since the start. */
  readonly at: number;
  readonly member: number;
}
export interface BusyRun {
  readonly members: number;
  readonly busy: number;
  readonly seconds: number;
  /** Members that were well and were called dead, each time once. */
  readonly falseDeaths: readonly FalseDeath[];
}

/** Busy members listen for so long, then do not for so long. */
const [LISTENS_US, BUSY_US] = [4 * SECOND_US, 8 * SECOND_US];
/** Reports of one death that come later than this are of another one. */
const SAME_DEATH_US = 5 * SECOND_US;

/** The first `busy` members stop to read and write their sockets again and again; the others are well. */
export function watchBusyMembers(lifeguard: boolean, seed: number): BusyRun {
  const [members, busy, rounds] = [24, 3, 25];
  const crowd = new Crowd({ members, seed, config: lifeguard ? LAN_CONFIG : PLAIN_SWIM });
  for (let round = 0; round < rounds; round++) {
    crowd.run(LISTENS_US);
    for (let i = 0; i < busy; i++) crowd.hold(i);
    crowd.run(BUSY_US);
    for (let i = 0; i < busy; i++) crowd.release(i);
  }
  const latest = new Map<number, number>();
  const falseDeaths: FalseDeath[] = [];
  for (const { at, by, what, about } of crowd.events) {
    const [member, witness] = [Number(about.slice(1)), Number(by.slice(1))];
    // What the busy ones believe in silence harms nobody.
    if (what !== 'failed' || member < busy || witness < busy) continue;
    const before = latest.get(member) ?? -Infinity;
    latest.set(member, at);
    if (at - before > SAME_DEATH_US) falseDeaths.push({ at: at / SECOND_US, member });
  }
  return { members, busy, seconds: crowd.now / SECOND_US, falseDeaths };
}
