/** The predicted spread of a rumor, as a function of time. */
import { predictSpread } from '../../../sim/experiments/index.ts';

/** memberlist gossips five times a second. Rumors also ride on a node's one ping and one ack per second. */
export const ROUNDS_PER_SECOND = 5;
const PROBE_MESSAGES = 2;
/** Nodes gossip on their own timers, so each round is spread over many turns. */
const TURNS = 50;
export const MAX_SECONDS = 30;

/** Reads a list that has `perSecond` values for each second. */
export const overTime = (values: readonly number[], perSecond: number) => (seconds: number) =>
  values[Math.floor(seconds * perSecond + 1e-6)] ?? values.at(-1)!;

/** `seconds` is the time until all but one node know. */
export function theoryOf(nodes: number, { fanout = 3, lossPermille = 0 } = {}) {
  const members = Math.max(3, nodes);
  const perSecond = ROUNDS_PER_SECOND * TURNS;
  const sent = (fanout * ROUNDS_PER_SECOND + PROBE_MESSAGES) / perSecond;
  const shares = predictSpread(members, sent, lossPermille / 1000, MAX_SECONDS * perSecond);
  const turns = shares.filter((share) => share < 1 - 1 / members).length;
  return { shareAt: overTime(shares, perSecond), seconds: turns / perSecond };
}
