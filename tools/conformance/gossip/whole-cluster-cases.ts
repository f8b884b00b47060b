/**
 * Gossip conformance cases that run whole clusters of members. The results are compared with timings from
 * real clusters and with the guarantees in the gossip protocol papers.
 */
import {
  Crowd,
  LAN_CONFIG,
  PLAIN_SWIM,
  type CrowdEvent,
  type GossipConfig,
} from '../../../src/cluster/gossip/index.ts';
import { checker, median } from '../timing/checker.ts';
import { mean, percentile, type GossipCase } from './case.ts';

const SECOND = 1_000_000;
const SEEDS = 24;
const STEP_US = 1000;

interface Times {
  readonly min: number;
  readonly median: number;
  readonly max: number;
}
export interface LoopbackRecord {
  readonly members: number;
  readonly trials: number;
  readonly falseDeaths: number;
  readonly [time: `${string}_s`]: Times;
}

/** Seconds until the first, half and all of the other members had noticed an event. */
type Noticed = Readonly<Record<'First' | 'P50' | 'Last' | 'Max', number>>;

function noticed(crowd: Crowd, what: CrowdEvent['what'], about: number, since: number): Noticed {
  const name = `m${about}`;
  const times = crowd.events
    .filter((event) => event.at >= since && event.what === what && event.about === name)
    .map(({ at }) => (at - since) / SECOND)
    .sort((a, b) => a - b);
  const last = times.at(-1) ?? Infinity;
  return { First: times[0] ?? Infinity, P50: percentile(times, 0.5), Last: last, Max: last };
}

/** Runs one cluster from first contact to the death of a member, as was done for the recordings. */
function liveOnce(members: number, seed: number): Record<string, number> {
  const crowd = new Crowd({ members: members + 1, seed, acquainted: false, delayUs: 100 });
  const newcomer = members;
  const figures: Record<string, number> = {};
  crowd.hold(newcomer);
  for (let i = 1; i < members; i++) crowd.members[i]!.list.contact('0');
  const joined = () =>
    crowd.members.slice(0, members).every(({ list }) => list.members.size === members);
  while (!joined() && crowd.now < 10 * SECOND) crowd.run(STEP_US);
  figures['JoinAll'] = crowd.now / SECOND;
  crowd.run(5 * SECOND + seed * 37_000);

  let since = crowd.now;
  crowd.release(newcomer);
  crowd.members[newcomer]!.list.contact('0');
  crowd.run(3 * SECOND);
  const come = noticed(crowd, 'join', newcomer, since);
  for (const key of ['P50', 'Max'] as const) figures[`NewNode${key}`] = come[key];

  since = crowd.now;
  crowd.members[newcomer]!.list.leave();
  crowd.run(3 * SECOND);
  const gone = noticed(crowd, 'leave', newcomer, since);
  for (const key of ['P50', 'Max'] as const) figures[`Leave${key}`] = gone[key];
  crowd.kill(newcomer);
  crowd.run(40 * SECOND + seed * 41_000);

  since = crowd.now;
  const victim = members - 1;
  crowd.kill(victim);
  crowd.run(30 * SECOND);
  const dead = noticed(crowd, 'failed', victim, since);
  for (const key of ['First', 'P50', 'Last'] as const) figures[`Dead${key}`] = dead[key];
  figures['falseDeaths'] = crowd.events.filter(
    ({ what, about }) => what === 'failed' && about !== `m${victim}`,
  ).length;
  return figures;
}

function checkLoopback(record: LoopbackRecord): readonly string[] {
  const { members, trials, falseDeaths } = record;
  const runs = Array.from({ length: SEEDS }, (_, i) => liveOnce(members, i + 1));
  const failures: string[] = [];
  for (const [key, times] of Object.entries(record)) {
    if (!key.endsWith('_s')) continue;
    const name = key.slice(0, -2);
    const ours = runs.map((figures) => figures[name] ?? NaN);
    const { min, max } = times as Times;
    const measured = {
      name,
      what: '',
      n: trials,
      min,
      median: 0,
      max,
      unit: 's',
      kind: 'timer',
    } as const;
    const { ok, low, high } = checker(measured, ours);
    if (!ok)
      failures.push(
        `${name}: ${median(ours).toFixed(3)}, not ${low.toFixed(2)} to ${high.toFixed(2)}`,
      );
  }
  const false_ = mean(runs.map((figures) => figures['falseDeaths']!));
  if (false_ > falseDeaths) failures.push(`${false_} false deaths a run`);
  return failures;
}

export function loopbackCases(runs: readonly LoopbackRecord[]): GossipCase[] {
  return runs.map((record) => {
    const name = `realMemberlistLoopback.members=${record.members}`;
    return { name, run: () => checkLoopback(record) };
  });
}

/**
 * Counts the healthy members that are wrongly declared dead while some other members are too busy to handle
 * messages for seconds at a time.
 */
function falseDeaths(config: GossipConfig): number {
  const members = 20;
  const slow = 3;
  const crowd = new Crowd({ members, seed: 7, config });
  for (let round = 0; round < 60; round++) {
    crowd.run(4 * SECOND);
    for (let i = 0; i < slow; i++) crowd.hold(i);
    crowd.run(8 * SECOND);
    for (let i = 0; i < slow; i++) crowd.release(i);
  }
  return crowd.events.filter(({ what, about }) => what === 'failed' && +about.slice(1) >= slow)
    .length;
}

/** Tests of gossip properties that must hold for any cluster, and so need no recordings of a real one. */
export const PROMISES: readonly GossipCase[] = [
  {
    name: 'promises.noFalseDeath',
    run: () => {
      const members = 100;
      const crowd = new Crowd({ members, seed: 3 });
      crowd.run((1_000_000 / members) * LAN_CONFIG.probeIntervalUs);
      return crowd.events.map(({ by, what, about }) => `${by}: ${about} ${what}`).slice(0, 3);
    },
  },
  {
    name: 'promises.messages',
    run: () => {
      const crowd = new Crowd({ members: 50, seed: 5 });
      crowd.run(200 * SECOND + 1000);
      const pings = crowd.sent.get('ping') ?? 0;
      const acks = crowd.sent.get('ack') ?? 0;
      const wanted = 50 * 200;
      return pings === wanted && acks === wanted ? [] : [`${pings} pings, ${acks} acks`];
    },
  },
  {
    name: 'promises.lifeguard',
    run: () => {
      const without = falseDeaths(PLAIN_SWIM);
      const with_ = falseDeaths(LAN_CONFIG);
      const ok = without >= 10 * Math.max(1, with_);
      return ok ? [] : [`${without} false deaths without Lifeguard, ${with_} with it`];
    },
  },
];
