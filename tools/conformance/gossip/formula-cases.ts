/** Conformance cases for the gossip settings and formulas, which must match the reference values exactly. */
import {
  LAN_CONFIG,
  confirmationsNeeded,
  predictBrokenChain,
  predictFailedProbe,
  predictFirstProbe,
  pushPullIntervalUs,
  retransmitLimit,
  suspicionMinUs,
  suspicionTimeoutUs,
} from '../../../src/cluster/gossip/index.ts';
import { checkDigits, checkExact, type GossipCase } from './case.ts';

const MS = 1000;

const DEFAULTS: Readonly<Record<string, number | boolean>> = {
  probeIntervalMs: LAN_CONFIG.probeIntervalUs / MS,
  probeTimeoutMs: LAN_CONFIG.probeTimeoutUs / MS,
  indirectProbes: LAN_CONFIG.indirectChecks,
  gossipIntervalMs: LAN_CONFIG.gossipIntervalUs / MS,
  gossipFanout: LAN_CONFIG.gossipNodes,
  gossipToDeadMs: LAN_CONFIG.gossipToDeadUs / MS,
  tcpFallbackPing: LAN_CONFIG.tcpPings,
  pushPullIntervalMs: LAN_CONFIG.pushPullIntervalUs / MS,
  retransmitMult: LAN_CONFIG.retransmitMult,
  suspicionMult: LAN_CONFIG.suspicionMult,
  suspicionMaxTimeoutMult: LAN_CONFIG.suspicionMaxMult,
  awarenessMaxMultiplier: LAN_CONFIG.awarenessMax,
};

export function defaultCases(defaults: Readonly<Record<string, unknown>>): GossipCase[] {
  return Object.entries(defaults).map(([key, value]) => {
    return { name: `formulas.defaults.${key}`, run: () => checkExact(key, value, DEFAULTS[key]) };
  });
}

/** Reference values, computed by the real memberlist library's functions for a cluster of `n` members. */
export interface MemberlistValues {
  readonly n: number;
  readonly suspicionTimeoutMsAfterConfirmations?: Readonly<Record<string, number>>;
  readonly [figure: string]: unknown;
}

const VALUES: Readonly<Record<string, (n: number) => number>> = {
  confirmationsNeeded,
  retransmitLimit,
  pushPullMs: (n) => pushPullIntervalUs(n) / MS,
  suspicionMinMs: (n) => suspicionMinUs(n) / MS,
  suspicionMaxMs: (n) => (LAN_CONFIG.suspicionMaxMult * suspicionMinUs(n)) / MS,
};

export function valueCases(records: readonly MemberlistValues[]): GossipCase[] {
  return records.map(({ n, suspicionTimeoutMsAfterConfirmations: timeouts = {}, ...figures }) => ({
    name: `memberlistValues.n=${n}`,
    run: () => [
      ...Object.entries(figures).flatMap(([key, value]) =>
        checkExact(key, value, VALUES[key]?.(n)),
      ),
      ...Object.entries(timeouts).flatMap(([confirmations, ms]) =>
        checkExact(
          `timeout after ${confirmations}`,
          ms,
          suspicionTimeoutUs(n, +confirmations) / MS,
        ),
      ),
    ],
  }));
}

export interface LossRecord {
  readonly n: number;
  readonly loss: number;
  readonly [figure: string]: number;
}

/**
 * Computes the named statistic about probes that fail from packet loss. In a name ending in `_k3_noTcp`, for
 * example, 3 is the number of members asked to probe indirectly.
 */
export function lossFigure(name: string, { n, loss }: LossRecord): number | undefined {
  if (name === 'directProbeFails') return predictFailedProbe(loss, 0);
  if (name === 'oneIndirectFails') return predictBrokenChain(loss, 4);
  const helpers = Number(/_k(\d+)_noTcp$/.exec(name)?.[1] ?? LAN_CONFIG.indirectChecks);
  const fails = predictFailedProbe(loss, helpers);
  if (name.startsWith('probeFails') || name.startsWith('falseSuspicionsPerMember')) return fails;
  return name.startsWith('clusterFalseSuspicions') ? n * fails : undefined;
}

export function lossCases(records: readonly LossRecord[]): GossipCase[] {
  return records.map((record) => ({
    name: `simulated.lossArithmetic.n=${record.n}.loss=${record.loss}`,
    run: () =>
      Object.entries(record).flatMap(([name, value]) =>
        name === 'n' || name === 'loss'
          ? []
          : checkDigits(name, value, lossFigure(name, record) ?? NaN),
      ),
  }));
}

export function theoryCases(theory: Readonly<Record<string, unknown>>): GossipCase[] {
  const limit = theory['firstDetectionPeriods_limit'];
  if (typeof limit !== 'number') return [];
  const run = () => checkDigits('periods', limit, predictFirstProbe(Infinity));
  return [{ name: 'theory.firstDetectionPeriods_limit', run }];
}
