/**
 * Failure detection cases: how soon a dead member is probed, by any member and by one observer, and what
 * probing costs.
 */
import { RandomStream, Runtime } from '../../../src/lib/base/index.ts';
import {
  Crowd,
  LAN_CONFIG,
  Memberlist,
  memberOf,
  predictFailedProbe,
  predictFirstProbe,
  type GossipMessage,
  type GossipTransport,
  type MemberDelegate,
} from '../../../src/cluster/gossip/index.ts';
import { checkDigits, checkMean, checkPercentile, type GossipCase } from './case.ts';
import type { LossRecord } from './formula-cases.ts';

const PERIOD_US = LAN_CONFIG.probeIntervalUs;
const SAMPLES = 4000;

interface Periods {
  readonly mean: number;
  readonly p5: number;
  readonly p50: number;
  readonly p95: number;
  readonly bound?: number;
}
export interface DetectionRecord {
  readonly n: number;
  readonly trials: number;
  readonly randomTarget: Periods;
  readonly exactMean_randomTarget: number;
  readonly roundRobinFirst: Periods;
  readonly roundRobinOneObserver: Periods;
}

/** A group of members that records who is probed in each period. */
class ProbedCrowd extends Crowd {
  /** For each member, the periods in which it was pinged. */
  readonly pings = new Map<number, number[]>();

  override post(parcel: { from: number; to: number; message: GossipMessage }, label: string): void {
    if (label === 'ping') {
      const periods = this.pings.get(parcel.to) ?? [];
      periods.push(Math.round(this.now / PERIOD_US));
      this.pings.set(parcel.to, periods);
    }
    super.post(parcel, label);
  }
}

/**
 * Samples the number of probe periods from a random instant until a randomly chosen member is pinged by any
 * other.
 */
function firstProbes(n: number): number[] {
  const crowd = new ProbedCrowd({ members: n, seed: n });
  const periods = Math.max(60, Math.min(SAMPLES, Math.round(40_000 / n)));
  crowd.run(periods * PERIOD_US + PERIOD_US / 2);
  const chance = new RandomStream(n, 'victims');
  const found: number[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    // Never start in the last twenty periods, so that there is time left to wait for a ping.
    const start = chance.below(periods - 20);
    const next = crowd.pings.get(chance.below(n))?.find((period) => period > start);
    if (next !== undefined) found.push(next - start);
  }
  return found;
}

/** The only member in a gossip group that sends probes. The other members only respond. */
class Observer implements GossipTransport, MemberDelegate {
  readonly order: string[] = [];
  private readonly list: Memberlist;
  private readonly runtime: Runtime;

  constructor(n: number) {
    this.runtime = new Runtime(n, 'observer');
    const name = 'm0';
    const address = '0';
    this.list = new Memberlist({ runtime: this.runtime, transport: this, name, address }, this);
    this.list.start(
      Array.from({ length: n }, (_, i) => {
        const record = {
          name: `m${i}`,
          address: String(i),
          incarnation: 1,
          state: 'alive',
        } as const;
        return memberOf(record, 0);
      }),
    );
  }
  send(to: string, _label: string, _bytes: number, message: GossipMessage): void {
    if (message.kind !== 'ping') return;
    this.order.push(message.node);
    this.list.receive(to, { kind: 'ack', seq: message.seq, news: [] });
  }
  watch(periods: number): void {
    while (this.order.length < periods) {
      this.runtime.now = this.runtime.nextAt();
      this.runtime.fireOne();
    }
  }
  onMemberJoin(): void {}
  onMemberLeave(): void {}
  onNews(): void {}
  localState() {
    return { attachments: [], time: 0 };
  }
  mergeState(): void {}
  onBulkSync(): void {}
}

/**
 * Samples the number of probe periods from a random instant until one observer probes a randomly chosen
 * member; also returns the longest such wait.
 */
function probesByOne(n: number): { readonly found: number[]; readonly longest: number } {
  const observer = new Observer(n);
  const cycles = 60;
  observer.watch(cycles * (n - 1));
  const periodsOf = new Map<string, number[]>();
  observer.order.forEach((name, period) => {
    const periods = periodsOf.get(name) ?? [];
    periods.push(period);
    periodsOf.set(name, periods);
  });
  let longest = 0;
  for (const periods of periodsOf.values())
    periods.forEach((at, i) => (longest = Math.max(longest, at - (periods[i - 1] ?? 0))));
  const chance = new RandomStream(n, 'victims');
  const found: number[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    const start = chance.below((cycles - 2) * (n - 1));
    const periods = periodsOf.get(`m${1 + chance.below(n - 1)}`)!;
    found.push(periods.find((period) => period >= start)! - start + 1);
  }
  return { found, longest };
}

function checkPeriods(what: string, recorded: Periods, trials: number, ours: number[]): string[] {
  const failures = [...checkMean(what, recorded.mean, trials, ours)];
  for (const [share, key] of [
    [0.05, 'p5'],
    [0.5, 'p50'],
    [0.95, 'p95'],
  ] as const)
    failures.push(...checkPercentile(`${what}, ${key}`, share, recorded[key], trials, ours, 1));
  return failures;
}

function checkDetection(record: DetectionRecord): readonly string[] {
  const { n, trials, randomTarget, roundRobinFirst, roundRobinOneObserver: one } = record;
  const { found, longest } = probesByOne(n);
  const { bound = Infinity } = one;
  const exact = predictFirstProbe(n);
  return [
    ...checkDigits('exact mean', record.exactMean_randomTarget, exact),
    // The SWIM paper's model probes random targets, but memberlist probes round-robin. So compare the recorded
    // mean for random targets with the formula, not with simulated members.
    ...checkMean('random target', randomTarget.mean, trials, geometric(exact)),
    ...checkPeriods('first', roundRobinFirst, trials, firstProbes(n)),
    ...checkPeriods('one observer', one, trials, found),
    ...(longest > bound ? [`one observer took ${longest} periods, never more than ${bound}`] : []),
  ];
}

/**
 * Returns waiting times at evenly spaced quantiles of a geometric distribution with mean `expected`. In this
 * distribution, the wait is equally likely to end in each period.
 */
function geometric(expected: number): number[] {
  const waits: number[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    const rank = (i + 0.5) / SAMPLES;
    waits.push(Math.ceil(Math.log(1 - rank) / Math.log(1 - 1 / expected)));
  }
  return waits;
}

export function detectionCases(records: readonly DetectionRecord[]): GossipCase[] {
  return records.map((record) => {
    const name = `simulated.firstDetectionPeriods.n=${record.n}`;
    return { name, run: () => checkDetection(record) };
  });
}

/**
 * Cases that measure the probability of a failed probe on simulated members with packet loss, instead of
 * computing it from a formula.
 */
export function lossyCrowdCases(records: readonly LossRecord[]): GossipCase[] {
  return records.map(({ n, loss }) => ({
    name: `simulated.lossArithmetic.n=${n}.loss=${loss}.probes`,
    run: () => {
      // Simulate between 20 and 100 members. The count doesn't affect the result, as long as three members are
      // always available for indirect probes.
      const members = Math.max(20, Math.min(n, 100));
      const config = { ...LAN_CONFIG, tcpPings: false };
      const crowd = new Crowd({ members, seed: n, loss, config });
      crowd.run((100_000 / members) * PERIOD_US);
      let probes = 0;
      let failures = 0;
      for (const { list } of crowd.members) {
        probes += list.prober.probes;
        failures += list.prober.failures;
      }
      const { indirectChecks: helpers } = LAN_CONFIG;
      const asked = (crowd.sent.get('ping for') ?? 0) / helpers;
      return [
        ...checkShare('direct probes that fail', predictFailedProbe(loss, 0), probes, asked),
        ...checkShare('probes that fail', predictFailedProbe(loss, helpers), probes, failures),
      ];
    },
  }));
}

function checkShare(what: string, chance: number, trials: number, seen: number): string[] {
  const room = 4 * Math.sqrt((chance * (1 - chance)) / trials);
  if (Math.abs(seen / trials - chance) <= room) return [];
  return [`${what}: ${seen} of ${trials}, expected ${(chance * trials).toFixed(0)}`];
}
