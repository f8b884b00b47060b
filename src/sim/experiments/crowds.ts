/**
 * Gossip experiments on groups larger than a simulated cluster: how a rumor spreads round by round, and how
 * overloaded members affect the others, with and without Lifeguard (memberlist's defense against false alarms).
 */
import { RandomStream, SECOND_US } from '../../lib/base/index.ts';
import { Crowd, LAN_CONFIG, PLAIN_SWIM, predictSpread } from '../../cluster/gossip/index.ts';

export interface Rumor {
  /** For each member, the round in which it heard the rumor: 0 for the origin, undefined for never. */
  readonly heardAt: readonly (number | undefined)[];
  /** For each member, the member it heard the rumor from; -1 for the origin. */
  readonly toldBy: readonly number[];
  /** The fraction of members that, in theory, have heard the rumor after each round. */
  readonly predicted: readonly number[];
}

const BEATS_MAX = 24;

export function spreadRumor(members: number, seed: number): Rumor {
  const crowd = new Crowd({ members, seed });
  const beat = LAN_CONFIG.gossipIntervalUs;
  // Start between two gossip ticks, so that each round contains exactly one tick.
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
  /** When the member was declared dead, in seconds since the experiment started. */
  readonly at: number;
  readonly member: number;
}
export interface BusyRun {
  readonly members: number;
  readonly busy: number;
  readonly seconds: number;
  /** The share of those seconds that has been simulated, from 0 to 1. */
  readonly progress: number;
  /** False positives: healthy members that were declared dead, counted once per incident. */
  readonly falseDeaths: readonly FalseDeath[];
}

/**
 * How long an overloaded gossip member reads its socket, and how long it is unresponsive. It alternates
 * between the two.
 */
const LISTENS_US = 4 * SECOND_US;
const BUSY_US = 8 * SECOND_US;
/** Reports that a member is dead count as separate events if they are further apart than this. */
const SAME_DEATH_US = 5 * SECOND_US;

/**
 * Runs a gossip experiment in which the first `busy` members repeatedly stop reading and writing their
 * sockets, while the others stay healthy. Yields the result so far after each round.
 */
export function* watchBusyMembers(lifeguard: boolean, seed: number): Generator<BusyRun> {
  const members = 24;
  const busy = 3;
  const rounds = 25;
  const crowd = new Crowd({ members, seed, config: lifeguard ? LAN_CONFIG : PLAIN_SWIM });
  const seconds = (rounds * (LISTENS_US + BUSY_US)) / SECOND_US;
  for (let round = 1; round <= rounds; round++) {
    crowd.run(LISTENS_US);
    for (let i = 0; i < busy; i++) crowd.hold(i);
    crowd.run(BUSY_US);
    for (let i = 0; i < busy; i++) crowd.release(i);
    const falseDeaths = falseDeathsIn(crowd, busy);
    yield { members, busy, seconds, progress: round / rounds, falseDeaths };
  }
}

function falseDeathsIn(crowd: Crowd, busy: number): FalseDeath[] {
  const latest = new Map<number, number>();
  const falseDeaths: FalseDeath[] = [];
  for (const { at, by, what, about } of crowd.events) {
    const member = Number(about.slice(1));
    const witness = Number(by.slice(1));
    // Count only healthy members that another healthy member declares dead. A busy member's mistake is harmless
    // unless it spreads to healthy ones.
    if (what !== 'failed' || member < busy || witness < busy) continue;
    const before = latest.get(member) ?? -Infinity;
    latest.set(member, at);
    if (at - before > SAME_DEATH_US) falseDeaths.push({ at: at / SECOND_US, member });
  }
  return falseDeaths;
}
