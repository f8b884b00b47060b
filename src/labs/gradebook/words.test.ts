import { expect, test } from 'vitest';
import { flagText } from './words.ts';

test('a note has the local time of a hand-in', () => {
  const handedIn = new Date(2027, 0, 9, 14, 5, 30).toISOString();
  expect(flagText({ kind: 'namesake', file: 'a.json', handedIn })).toBe(
    'One of several with this name: a.json, handed in 2027-01-09 14:05:30.',
  );
});
