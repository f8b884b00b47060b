/**
 * Conformance cases for how fast a gossip message spreads. The reference data counts rounds, so all simulated
 * members start together and one gossip tick is one round. Probes and full state syncs are disabled.
 */
import {
  Crowd,
  LAN_CONFIG,
  retransmitLimit,
  type GossipConfig,
} from '../../../src/cluster/gossip/index.ts';
import { checkMean, checkPercentile, percentile, type GossipCase } from './case.ts';

interface Spread {
  readonly mean: number;
  readonly p5: number;
  readonly p50: number;
  readonly p95: number;
}
export interface SpreadRecord {
  readonly n: number;
  readonly fanout: number;
  /** Number of times each member transmits the rumor; null for no limit. */
  readonly transmitLimit: number | null;
  readonly loss: number;
  readonly trials: number;
  readonly roundsToAll: Spread;
  readonly reachedAllFraction: number;
  readonly coverageMean: number;
  readonly infectedFractionPerRound_mean_p5_p95: readonly (readonly [number, number, number])[];
}

const NEVER_US = 1e15;
const ROUNDS_MAX = 60;
/** The precision with which fractions are recorded. */
const DIGIT = 1e-4;
/** The target for members × trials in one case, so that larger groups get fewer trials. */
const WORK = 60_000;

function configOf({ n, fanout, transmitLimit }: SpreadRecord): GossipConfig {
  const retransmitMult = (transmitLimit ?? Infinity) / retransmitLimit(n, 1);
  const probeIntervalUs = NEVER_US;
  const pushPullIntervalUs = NEVER_US;
  return {
    ...LAN_CONFIG,
    probeIntervalUs,
    pushPullIntervalUs,
    gossipNodes: fanout,
    retransmitMult,
  };
}

/** Spreads one rumor; returns the fraction of members that know it at the start and after each round. */
function spreadOnce(crowd: Crowd, from: number): number[] {
  const { length: count } = crowd.members;
  for (const { list } of crowd.members) list.queue.clear();
  const beat = LAN_CONFIG.gossipIntervalUs;
  crowd.run(beat + beat / 2 - (crowd.now % beat));
  const number = crowd.startRumor(from);
  const shares = [1 / count];
  while (shares.length < ROUNDS_MAX && shares.at(-1)! < 1) {
    crowd.run(beat);
    shares.push(crowd.countInformed(from, number) / count);
    if (crowd.members.every(({ list }) => list.queue.size === 0)) break;
  }
  return shares;
}

function checkSpread(record: SpreadRecord): readonly string[] {
  const { n, trials, roundsToAll, infectedFractionPerRound_mean_p5_p95: curve } = record;
  const { loss } = record;
  const crowd = new Crowd({ members: n, seed: n, loss, delayUs: 1000, config: configOf(record) });
  const runs: number[][] = [];
  const count = Math.max(60, Math.min(600, Math.round(WORK / n)));
  for (let i = 0; i < count; i++) runs.push(spreadOnce(crowd, i % n));
  const complete = runs.filter((shares) => shares.at(-1) === 1);
  const rounds = complete.map((shares) => shares.length - 1);
  const after = (round: number) => runs.map((shares) => shares[round] ?? shares.at(-1)!);
  const failures = [
    ...checkMean(
      'reached all',
      record.reachedAllFraction,
      trials,
      runs.map((r) => +(r.at(-1) === 1)),
    ),
    ...checkMean('coverage', record.coverageMean, trials, after(ROUNDS_MAX)),
    ...checkMean('rounds to all', roundsToAll.mean, trials, rounds),
  ];
  for (const [share, key] of [
    [0.05, 'p5'],
    [0.5, 'p50'],
    [0.95, 'p95'],
  ] as const)
    failures.push(...checkPercentile(`rounds, ${key}`, share, roundsToAll[key], trials, rounds, 1));
  curve.forEach(([share, p5, p95], round) => {
    failures.push(...checkMean(`after round ${round}`, share, trials, after(round)));
    for (const [rank, value] of [
      [0.05, p5],
      [0.95, p95],
    ] as const) {
      // Allow the recorded value to be one round early or late.
      const low = percentile(after(Math.max(0, round - 1)), rank);
      const high = percentile(after(round + 1), rank);
      if (value < low - DIGIT || value > high + DIGIT)
        failures.push(`after round ${round}: ${value} recorded at ${rank}, not ${low} to ${high}`);
    }
  });
  return failures;
}

export function spreadCases(records: readonly SpreadRecord[]): GossipCase[] {
  return records.map((record) => {
    const { n, fanout, transmitLimit, loss } = record;
    const name = `simulated.push.n=${n}.fanout=${fanout}.limit=${transmitLimit}.loss=${loss}`;
    return { name, run: () => checkSpread(record) };
  });
}
