/** Majorities, compared with their definitions for every small cluster. */
import { expect, test } from 'vitest';
import { committedIndex, voteResult } from './quorum.ts';

/** Every list of one to five of these values. */
function listsOf<T>(values: readonly T[], length = 5): T[][] {
  if (length === 0) return [];
  return [[], ...listsOf(values, length - 1)].flatMap((list) => values.map((v) => [...list, v]));
}
const votersOf = (list: readonly unknown[]) => new Set(Object.keys(list));
const most = <T>(list: readonly T[], holds: (value: T) => boolean) =>
  2 * list.filter(holds).length > list.length;

test('the commit index is the highest that more than half of the voters have', () => {
  const wrong = listsOf([1, 2, 3]).filter((matches) => {
    const highest = [3, 2, 1].find((index) => most(matches, (match) => match >= index));
    return committedIndex(votersOf(matches), (id) => matches[Number(id)] ?? 0) !== highest;
  });
  expect(wrong).toEqual([]);
});

test('an election is won with a majority, and lost once that is out of reach', () => {
  const wrong = listsOf([true, false, undefined]).filter((votes) => {
    const cast = new Map([['not a voter', true]]);
    for (const [id, vote] of Object.entries(votes)) if (vote !== undefined) cast.set(id, vote);
    const open = most(votes, (vote) => vote !== false) ? 'pending' : 'lost';
    return voteResult(votersOf(votes), cast) !== (most(votes, Boolean) ? 'won' : open);
  });
  expect(wrong).toEqual([]);
});

test('an empty set of voters agrees to everything', () => {
  expect(committedIndex(new Set(), () => 0)).toBe(Infinity);
  expect(voteResult(new Set(), new Map())).toBe('won');
});
