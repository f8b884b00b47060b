import { expect, test } from 'vitest';
import { SECOND_US } from '../../../lib/base/index.ts';
import { TrackTable, type Track } from './track.ts';

const trackOf = (flow: string, leg = 1) =>
  ({ key: TrackTable.key(flow, leg), flow, leg, packet: {}, client: { kind: 'lan' } }) as Track;

test('finds each leg of a connection until it is deleted', () => {
  const table = new TrackTable();
  const first = trackOf('a', 1);
  const second = trackOf('a', 3);
  for (const track of [first, second]) table.add(track, 0);
  expect(table.find('a', 1)).toBe(first);
  table.delete(first.key);
  expect(table.find('a', 1)).toBeUndefined();
  expect(table.find('a', 3)).toBe(second);
});

test('keeps finished connections for two minutes', () => {
  const table = new TrackTable();
  for (let second = 0; second < 600; second++) {
    const track = trackOf(`${second}`);
    table.add(track, second * SECOND_US);
    table.finish(track, second * SECOND_US);
    expect(table.size).toBe(Math.min(120, second + 1));
    expect(table.find(`${second - 120}`, 1)).toBeUndefined();
  }
});
