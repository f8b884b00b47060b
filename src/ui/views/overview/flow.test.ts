import { expect, it } from 'vitest';
import type { Flight } from '../../../host';
import { strandsOf } from './flow';

it('groups pairs of nodes by line width, which grows with their messages', () => {
  const talk = (from: string, to: string, times: number) =>
    Array.from({ length: times }, () => ({ from, to, channel: 'gossip' }) as Flight);
  const flights = [...talk('a', 'b', 3), ...talk('b', 'a', 1), ...talk('a', 'c', 25)];
  expect(strandsOf(flights)).toEqual([
    {
      width: 1,
      lines: [
        ['a', 'b'],
        ['b', 'a'],
      ],
    },
    { width: 2, lines: [['a', 'c']] },
  ]);
});
