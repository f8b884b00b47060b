/** memberlist's settings (`config.go`). Docker leaves them at the LAN defaults. */
import { MILLISECOND_US, SECOND_US } from '../../lib/base/index.ts';

export interface GossipConfig {
  readonly probeIntervalUs: number;
  readonly probeTimeoutUs: number;
  /** The number of members asked to probe indirectly when a direct probe fails. */
  readonly indirectChecks: number;
  /** Whether a TCP ping is tried alongside the indirect probes. */
  readonly tcpPings: boolean;
  readonly retransmitMult: number;
  readonly suspicionMult: number;
  readonly suspicionMaxMult: number;
  /** The exclusive upper limit of Lifeguard's local health score, which starts at 0 (healthy). */
  readonly awarenessMax: number;
  readonly pushPullIntervalUs: number;
  readonly gossipIntervalUs: number;
  readonly gossipNodes: number;
  readonly gossipToDeadUs: number;
}

export const LAN_CONFIG: GossipConfig = Object.freeze({
  probeIntervalUs: SECOND_US,
  probeTimeoutUs: 500 * MILLISECOND_US,
  indirectChecks: 3,
  tcpPings: true,
  retransmitMult: 4,
  suspicionMult: 4,
  suspicionMaxMult: 6,
  awarenessMax: 8,
  pushPullIntervalUs: 30 * SECOND_US,
  gossipIntervalUs: 200 * MILLISECOND_US,
  gossipNodes: 3,
  gossipToDeadUs: 30 * SECOND_US,
});

/**
 * SWIM without Lifeguard: no local health awareness, and confirmations from other members don't shorten a
 * suspicion.
 */
export const PLAIN_SWIM: GossipConfig = Object.freeze({
  ...LAN_CONFIG,
  suspicionMaxMult: 1,
  awarenessMax: 1,
});
