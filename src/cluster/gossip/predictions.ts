/**
 * Theoretical predictions for gossip, from the SWIM paper (Das, Gupta, Motivala 2002), to plot next to the
 * members' actual behavior.
 */
import { exponential, power } from '../../lib/base/index.ts';

/**
 * The fraction of members that know an update after each round. Index 0 is the start, when one member knows
 * it. In each round, every informed member sends the update to `fanout` others, chosen at random.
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

/**
 * The expected number of probe intervals until some member probes a dead one, if targets are chosen at
 * random. In a large cluster, this approaches e / (e - 1).
 */
export function predictFirstProbe(members: number): number {
  if (members === Infinity) return 1 / (1 - exponential(-1));
  const others = members - 1;
  return 1 / (1 - power(1 - 1 / others, others));
}

/** The probability that at least one of `messages` consecutive messages is lost. */
export function predictBrokenChain(loss: number, messages: number): number {
  return 1 - power(1 - loss, messages);
}

/**
 * The probability that a probe of a live member fails. The direct probe (a ping and its ack) must fail, and
 * so must every indirect probe (four messages each).
 */
export function predictFailedProbe(loss: number, helpers: number): number {
  return predictBrokenChain(loss, 2) * power(predictBrokenChain(loss, 4), helpers);
}
