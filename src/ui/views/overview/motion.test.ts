import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Flight } from '../../../host';
import { useCluster, type ClusterState } from '../../state/cluster-store';
import { motionOf } from './motion';
import type { Trip } from './trips';

beforeEach(() => void vi.spyOn(performance, 'now').mockReturnValue(0));
afterEach(() => vi.restoreAllMocks());

const MS = 1000;
const flight = (sentMs: number, more: Partial<Flight>): Flight => ({
  id: sentMs,
  from: 'node1',
  to: 'node2',
  channel: 'raft',
  label: '',
  sentAt: sentMs * MS,
  arrivesAt: sentMs * MS + 300,
  cause: 0,
  ...more,
});
const FLIGHTS = [
  flight(1100, { kind: 'heartbeat' }),
  flight(1300, { kind: 'health-check' }),
  flight(1400, { kind: 'vote' }),
];

/** The motion that is drawn for this time. A running picture is 120 ms behind the clock. */
function motionAt(
  ms: number,
  { paused = false, isLate = false, power = 'on', trips = [] as Trip[] } = {},
) {
  const state = {
    ...useCluster.getInitialState(),
    ready: true,
    clock: { now: (ms + (paused ? 0 : 120)) * MS, speed: 1, paused },
    flights: FLIGHTS,
    model: { nodes: [{ name: 'node1', power }] },
  } as unknown as ClusterState;
  const motion = motionOf(state, trips, undefined, { isReduced: false, isLate });
  return { ...motion, starts: [...new Map(motion.dots.map((d) => [d.key, d.from / MS])).values()] };
}

test('routine messages leave together on the beat, and others when they are sent', () => {
  expect(motionAt(1500).starts).toEqual([2000, 1400]);
  expect(motionAt(2100).starts).toEqual([2000]);
  expect(motionAt(2700).starts).toEqual([]);
});

test('a paused picture shows each message at its own time', () => {
  expect(motionAt(1500, { paused: true }).starts).toEqual([1100, 1300, 1400]);
});

test('late frames leave out the messages that arrive, except in a pause', () => {
  expect(motionAt(1500, { isLate: true }).starts).toEqual([]);
  expect(motionAt(1500, { isLate: true, paused: true }).starts).toHaveLength(3);
});

test('a node that has lost power sends no heartbeat', () => {
  expect(motionAt(2100, { power: 'off' }).starts).toEqual([]);
});

test('a failed request travels, and then leaves a cross for a while', () => {
  const trips = [{ at: 5000 * MS, nodes: ['node1'], failure: 'timed out' } as unknown as Trip];
  const seen = (ms: number, paused = false) => {
    const { dots, failed } = motionAt(ms, { trips, paused });
    return [dots.length, failed.length];
  };
  expect([seen(5500), seen(6500), seen(7500), seen(5500, true)]).toEqual([
    [1, 0],
    [0, 1],
    [0, 0],
    [0, 1],
  ]);
});
