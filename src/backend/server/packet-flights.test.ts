import { expect, test } from 'vitest';
import type { Talk } from '../engine/cluster.ts';
import { PacketFlights } from './packet-flights.ts';

const talk = (port: Talk['port'], packets: number, ofManagers = false): Talk => ({
  from: 'node1',
  to: 'node2',
  port,
  packets,
  ofManagers,
});

test('traffic since the last poll is drawn as one message per sender, receiver and port', () => {
  const seen = new PacketFlights();
  expect(seen.since([talk(7946, 40)], 0, []).flights).toEqual([]);
  const { flights, traffic } = seen.since(
    [talk(7946, 43), talk(2377, 1), talk(4789, 0)],
    5_000_000,
    [],
  );
  expect(flights.map(({ channel, label, sentAt }) => [channel, label, sentAt])).toEqual([
    ['gossip', '3 packets', 5_000_000],
    ['dispatcher', '1 packet', 5_500_000],
  ]);
  expect(traffic).toMatchObject({ gossip: 3, dispatcher: 1, request: 0 });
});

test('packets on a cut link are lost, in that direction only', () => {
  const seen = new PacketFlights();
  const links = [{ from: 'node1', to: 'node2', cut: true, delayUs: 0, lossPermille: 0 }];
  seen.since([], 0, links);
  const back = { ...talk(7946, 1), from: 'node2', to: 'node1' };
  const { flights } = seen.since([talk(7946, 1), back], 0, links);
  expect(flights.map(({ arrivesAt }) => arrivesAt === undefined)).toEqual([true, false]);
});
