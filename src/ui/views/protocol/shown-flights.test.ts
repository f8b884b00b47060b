import { expect, test } from 'vitest';
import type { Flight } from '../../../host/index.ts';
import { whilePaused, whileRunning, type Shown } from './shown-flights.ts';

const PROBE = ['a b ping for', 'b c ping', 'c b ack', 'b a ack for'].map((hop, id): Flight => {
  const ends = { from: hop[0]!, to: hop[2]!, sentAt: 200 * id, arrivesAt: 200 * (id + 1) };
  return { id, channel: 'gossip', label: hop.slice(4), cause: 0, ...ends };
});
const labels = (shown: readonly Shown[]) =>
  shown.filter(({ hasLabel }) => hasLabel).map(({ flight }) => flight.label);

test('while time runs, each reply is drawn after its request has arrived', () => {
  const at = (ms: number) => labels(whileRunning(PROBE, 1000 * ms, 1, () => false));
  expect([300, 900, 1500, 2100, 2700].map(at)).toEqual([
    ['ping for'],
    ['ping'],
    ['ack'],
    ['ack for'],
    [],
  ]);
});

test('a delayed message has a label until it arrives, even a routine one', () => {
  const delayed = [{ ...PROBE[1]!, arrivesAt: 5_000_000 }];
  const at = (now: number) => labels(whileRunning(delayed, now, 1, () => true));
  expect([4_900_000, 5_000_000].map(at)).toEqual([['ping'], []]);
});

test('a paused picture labels what is in flight or lost, and otherwise the last exchange', () => {
  const lost = { ...PROBE[0]!, to: 'c', label: 'first ping', arrivesAt: undefined };
  expect(labels(whilePaused([lost, ...PROBE.slice(0, 2)], 200))).toEqual(['ping', 'first ping']);
  expect(labels(whilePaused([lost, ...PROBE], 2_000_000))).toEqual(PROBE.map(({ label }) => label));
});
