/**
 * memberlist's formulas (`util.go`, `suspicion.go`). Logarithms are computed with only additions and
 * multiplications, so the results are deterministic across browsers.
 */
import { MILLISECOND_US, memoized } from '../../lib/base/index.ts';
import { LAN_CONFIG, type GossipConfig } from './config.ts';

/** The maximum size of one datagram. */
export const PACKET_BYTES_MAX = 1400;
/** The largest cluster size that uses the base push/pull interval. Larger clusters use a longer one. */
const PUSH_PULL_MEMBERS = 32;

/** Base-2 logarithm of a number of at least 1, accurate to about 40 bits. */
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

/** Every node asks for the same few member counts. */
const log2OfCount = memoized(1024, log2);
const LOG2_OF_10 = log2(10);
/**
 * A rounding tolerance: larger than the error of `log2`, and smaller than any difference that matters to the
 * formulas.
 */
const EPSILON = 1e-9;

/** The number of times that an update is sent: 4 x ceil(log10(n + 1)). */
export function retransmitLimit(members: number, mult = LAN_CONFIG.retransmitMult): number {
  let digits = 0;
  for (let power = 1; power < members + 1; power *= 10) digits++;
  return mult * digits;
}

/** The minimum suspicion timeout in a cluster of n members: 4 x max(1, log10(n)) probe intervals. */
export function suspicionMinUs(members: number, config = LAN_CONFIG): number {
  const factor = Math.max(1, log2OfCount(Math.max(1, members)) / LOG2_OF_10);
  const thousandths = Math.floor(factor * 1000 + EPSILON);
  return (config.suspicionMult * thousandths * config.probeIntervalUs) / 1000;
}

/** The number of confirmations needed to reach the minimum timeout. */
export function confirmationsNeeded(members: number, config = LAN_CONFIG): number {
  const wanted = config.suspicionMult - 2;
  return members - 2 < wanted ? 0 : wanted;
}

/** The suspicion timeout after the given number of confirmations. */
export function suspicionTimeoutUs(
  members: number,
  confirmations: number,
  config: GossipConfig = LAN_CONFIG,
): number {
  const min = suspicionMinUs(members, config);
  const needed = confirmationsNeeded(members, config);
  if (needed === 0) return min;
  const max = config.suspicionMaxMult * min;
  const share = log2OfCount(confirmations + 1) / log2OfCount(needed + 1);
  const us = max - share * (max - min);
  const ms = Math.floor(us / MILLISECOND_US + EPSILON);
  return Math.max(min, ms * MILLISECOND_US);
}

/** The push/pull (full state sync) interval, which is longer in large clusters. */
export function pushPullIntervalUs(members: number, config = LAN_CONFIG): number {
  if (members <= PUSH_PULL_MEMBERS) return config.pushPullIntervalUs;
  const steps = Math.ceil(log2(members / PUSH_PULL_MEMBERS) - EPSILON) + 1;
  return steps * config.pushPullIntervalUs;
}
