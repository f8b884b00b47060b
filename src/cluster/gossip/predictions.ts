/**
 * What theory expects of gossip: the figures of the SWIM paper (Das, Gupta, Motivala 2002), to be drawn
 * beside what the members do.
 */
import { exponential, power } from '../../lib/base';

/**
 * Share of the members that know a piece of news after each round, the first value being the start: each
 * who knows tells `fanout` others a round, chosen at random.
 */
export function predictSpread(
  members: number,
  fanout: number,
  loss: number,
  rounds: number,
): number[] {
  const others = Math.max(1, members - 1);
  const missedByOne = 1 - (Math.min(fanout, others) * (1 - loss)) / others;
  const shares = [1 / members];
  for (let round = 1; round <= rounds; round++) {
    const before = shares[round - 1]!;
    shares.push(1 - (1 - before) * power(missedByOne, members * before));
  }
  return shares;
}

/** Periods until anybody probes a dead member, when targets are drawn at random: e / (e - 1) in a crowd. */
export function predictFirstProbe(members: number): number {
  if (members === Infinity) return 1 / (1 - exponential(-1));
  const others = members - 1;
  return 1 / (1 - power(1 - 1 / others, others));
}

/** Chance that one of so many messages in a row gets lost. */
export function predictBrokenChain(loss: number, messages: number): number {
  return 1 - power(1 - loss, messages);
}

/** Chance that a probe of a living member fails: ping and ack, then four messages by way of each helper. */
export function predictFailedProbe(loss: number, helpers: number): number {
  return predictBrokenChain(loss, 2) * power(predictBrokenChain(loss, 4), helpers);
}
