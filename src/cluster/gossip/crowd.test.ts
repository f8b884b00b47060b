/**
 * Tests for gossip members in isolation: updates spread as theory predicts, and Lifeguard prevents false
 * positives.
 */
import { expect, test } from 'vitest';
import { LAN_CONFIG, PLAIN_SWIM, type GossipConfig } from './config.ts';
import { Crowd } from './crowd.ts';
import { predictFailedProbe, predictFirstProbe, predictSpread } from './predictions.ts';

const SECOND = 1_000_000;

test('updates spread as predicted', () => {
  const members = 40;
  const runs = 40;
  // Disable probes, because they would also carry the update and make it spread slightly faster.
  const config = { ...LAN_CONFIG, probeIntervalUs: 1e15 };
  const crowd = new Crowd({ members, seed: 1, config });
  const sums = [0, 0, 0, 0, 0, 0];
  for (let run = 0; run < runs; run++) {
    // Start halfway between two of the 200 ms gossip ticks, so that each measured round contains exactly one
    // tick.
    crowd.run(2 * SECOND + 100_000 - (crowd.now % 200_000));
    const number = crowd.startRumor(run % members);
    for (let round = 0; round < sums.length; round++) {
      sums[round]! += crowd.countInformed(run % members, number) / members;
      crowd.run(200_000);
    }
  }
  const predicted = predictSpread(members, LAN_CONFIG.gossipNodes, 0, sums.length - 1);
  sums.forEach((sum, round) => expect(sum / runs).toBeCloseTo(predicted[round]!, 1));
  expect(predictFirstProbe(10)).toBeCloseTo(1.5301, 4);
  expect(predictFailedProbe(0.05, 3)).toBeCloseTo(0.000622, 6);
});

test('an overloaded member declares healthy ones dead only without Lifeguard', () => {
  const falseDeaths = (config: GossipConfig) => {
    const crowd = new Crowd({ members: 12, seed: 2, config });
    for (let round = 0; round < 15; round++) {
      crowd.run(4 * SECOND);
      crowd.hold(0);
      crowd.run(8 * SECOND);
      crowd.release(0);
    }
    return crowd.events.filter(({ what, about }) => what === 'failed' && about !== 'm0').length;
  };
  const without = falseDeaths(PLAIN_SWIM);
  expect(without).toBeGreaterThan(20);
  expect(falseDeaths(LAN_CONFIG) * 10).toBeLessThanOrEqual(without);
});

test('a member with a poor health score waits longer, and probes every second again once it recovers', () => {
  const crowd = new Crowd({ members: 6, seed: 3, config: { ...LAN_CONFIG, tcpPings: false } });
  crowd.run(5 * SECOND);
  crowd.hold(0);
  crowd.run(4 * SECOND);
  const { prober } = crowd.members[0]!.list;
  // The member's three indirect probers didn't respond either, which worsens its own health score.
  expect(prober.awareness).toBeGreaterThanOrEqual(3);
  expect(prober.current!.endsAt - prober.current!.startedAt).toBeGreaterThanOrEqual(4 * SECOND);
  crowd.release(0);
  crowd.run(20 * SECOND);
  expect(prober.awareness).toBe(0);
  const before = prober.probes;
  crowd.run(10 * SECOND);
  expect(prober.probes - before).toBe(10);
});

test('members with the same view of a peer share one record until one of them gets an update', () => {
  const crowd = new Crowd({ members: 5, seed: 4 });
  const held = () => new Set(crowd.members.slice(1).map(({ list }) => list.members.get('m0')));
  crowd.run(2 * SECOND);
  expect(held().size).toBe(1);
  const number = crowd.startRumor(0);
  expect(crowd.countInformed(0, number)).toBe(1);
  crowd.run(5 * SECOND);
  expect(held().size).toBe(4);
});
