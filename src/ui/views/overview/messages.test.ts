import { expect, test } from 'vitest';
import type { Flight } from '../../../host/index.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { messagesUnderWay } from './messages.ts';

const isDrawn = (more: Partial<Flight>, now = 100_000) => {
  const route = { id: 1, from: 'node1', to: 'node2', label: '' };
  const flight: Flight = {
    ...route,
    channel: 'raft',
    sentAt: 0,
    arrivesAt: 300,
    cause: 0,
    ...more,
  };
  const clock = { now, speed: 1, paused: true };
  return messagesUnderWay({ ...useCluster.getInitialState(), clock, flights: [flight] }).length > 0;
};

test.each<[Partial<Flight>, boolean]>([
  [{ kind: 'heartbeat' }, false],
  [{ channel: 'gossip' }, false],
  [{ channel: 'dispatcher' }, false],
  [{ channel: 'dispatcher', cause: 7 }, true],
  [{ kind: 'vote' }, true],
  [{ kind: 'heartbeat', arrivesAt: undefined }, true],
  [{ channel: 'gossip', touched: 'delayed' }, true],
])('the Overview draws the message %j: %s', (flight, expected) => {
  expect(isDrawn(flight)).toBe(expected);
});

test('a message is drawn for a moment, or for as long as it takes', () => {
  expect(isDrawn({ kind: 'vote' }, 1_000_000)).toBe(false);
  expect(isDrawn({ kind: 'vote', arrivesAt: 2_000_000 }, 1_000_000)).toBe(true);
});
