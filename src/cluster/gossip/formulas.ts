/**
 * The formulas of memberlist (`util.go`, `suspicion.go`). Logarithms are made of additions and
 * multiplications only, so that every browser gets the same digits.
 */
import { MILLISECOND_US } from '../../lib/base';
import { LAN_CONFIG, type GossipConfig } from './config';

/** What fits into one datagram. */
export const PACKET_BYTES_MAX = 1400;
/** Up to so many members the interval of full exchanges stays as it is. */
const PUSH_PULL_MEMBERS = 32;

/** Base-2 logarithm of a number from 1 up, to about 40 binary digits. */
export function log2(value: number): number {
  let whole = 0;
  let rest = value;
  while (rest >= 2) {
    rest /= 2;
    whole++;
  }
  let fraction = 0;
  for (let bit = 0.5; bit > 1e-12; bit /= 2) {
    rest *= rest;
    if (rest < 2) continue;
    rest /= 2;
    fraction += bit;
  }
  return whole + fraction;
}

const LOG2_OF_10 = log2(10);
/** Above the error of `log2`, below anything that the formulas tell apart. */
const EPSILON = 1e-9;

/** How often a piece of news is sent: 4 x ceil(log10(n + 1)). */
export function retransmitLimit(members: number, mult = LAN_CONFIG.retransmitMult): number {
  let digits = 0;
  for (let power = 1; power < members + 1; power *= 10) digits++;
  return mult * digits;
}

/** Shortest time from suspicion to death: 4 x log10(n) probe intervals, at least 4. */
export function suspicionMinUs(members: number, config = LAN_CONFIG): number {
  const factor = Math.max(1, log2(Math.max(1, members)) / LOG2_OF_10);
  const thousandths = Math.floor(factor * 1000 + EPSILON);
  return (config.suspicionMult * thousandths * config.probeIntervalUs) / 1000;
}

/** How many others must agree before the shortest time holds. */
export function confirmationsNeeded(members: number, config = LAN_CONFIG): number {
  const wanted = config.suspicionMult - 2;
  return members - 2 < wanted ? 0 : wanted;
}

/** Time from suspicion to death when so many others have confirmed it. */
export function suspicionTimeoutUs(
  members: number,
  confirmations: number,
  config: GossipConfig = LAN_CONFIG,
): number {
  const min = suspicionMinUs(members, config);
  const needed = confirmationsNeeded(members, config);
  if (needed === 0) return min;
  const max = config.suspicionMaxMult * min;
  const share = log2(confirmations + 1) / log2(needed + 1);
  const us = max - share * (max - min);
  const ms = Math.floor(us / MILLISECOND_US + EPSILON);
  return Math.max(min, ms * MILLISECOND_US);
}

/** Interval of full exchanges: longer in big clusters. */
export function pushPullIntervalUs(members: number, config = LAN_CONFIG): number {
  if (members <= PUSH_PULL_MEMBERS) return config.pushPullIntervalUs;
  const steps = Math.ceil(log2(members / PUSH_PULL_MEMBERS) - EPSILON) + 1;
  return steps * config.pushPullIntervalUs;
}
