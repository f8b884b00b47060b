import { expect, test } from 'vitest';
import type { MessageKind } from '../../../api';
import type { Flight } from '../../../host';
import { electionsOf, ladderOf, unfinishedPart } from './ladder';

let id = 0;
const flight = (
  ...[from, to, kind, sentAt, arrivesAt]: [string, string, MessageKind, number, number?]
): Flight => {
  const message = { channel: 'raft', label: kind, kind, cause: 0 } as const;
  return { id: ++id, from, to, ...message, sentAt, arrivesAt };
};

const votes = [
  flight('node2', 'node1', 'vote', 100),
  flight('node2', 'node3', 'vote', 100, 300),
  flight('node3', 'node2', 'vote-granted', 900, 1100),
];

test('simultaneous events share a rank', () => {
  const { rungs, ranks } = ladderOf(votes);
  expect(rungs.map(({ from, to }) => [from, to])).toEqual([
    [0, 1],
    [0, 1],
    [2, 3],
  ]);
  expect(ranks).toBe(4);
});

test('elections are separated by the silence between them', () => {
  const later = flight('node1', 'node2', 'vote', 20_000_000, 20_000_200);
  expect(electionsOf([...votes, later], 3).map(({ title }) => title)).toEqual([
    'node1 1 of 3 votes',
    'node2 2 of 3 votes',
  ]);
});

test("a lost message ends next to its recipient's line", () => {
  expect([1, 2, -4].map((rows) => rows * unfinishedPart(rows))).toEqual([0.5, 1.5, -3.5]);
});
