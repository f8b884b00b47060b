import { expect, it } from 'vitest';
import type { Flight } from '../../../host';
import { strandsOf } from './flow';

it('draws pairs that talk alike at once, busier ones wider', () => {
  const talk = (from: string, to: string, times: number) =>
    Array.from({ length: times }, () => ({ from, to, channel: 'gossip' }) as Flight);
  const flights = [...talk('a', 'b', 3), ...talk('b', 'a', 1), ...talk('a', 'c', 25)];
  expect(strandsOf(flights, ({ channel }) => channel)).toEqual([
    {
      colour: 'gossip',
      width: 1,
      lines: [
        ['a', 'b'],
        ['b', 'a'],
      ],
    },
    { colour: 'gossip', width: 2, lines: [['a', 'c']] },
  ]);
});
