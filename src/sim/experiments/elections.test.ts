/** Reproduces the shape of the Raft paper's Figure 16 with a few trials. */
import { expect, test } from 'vitest';
import { GIVEN_UP_MS, SCALES, SPREADS, timeElections } from './elections.ts';

const median = (times: readonly number[]) => times[times.length >> 1]!;

test('a little randomness in the timeouts is enough, and short timeouts elect a leader sooner', () => {
  const [none, , little, , , much] = SPREADS;
  // Without randomness, all servers become candidates at the same instant, over and over.
  expect(median(timeElections(none!, 9))).toBe(GIVEN_UP_MS);
  const five = timeElections(little!, 150);
  expect(median(five)).toBeLessThan(300);
  expect(five.at(-1)).toBeLessThan(2000);
  expect(median(timeElections(much!, 150))).toBeLessThan(450);
  const medians = SCALES.map((range) => median(timeElections(range, 150)));
  expect(medians).toEqual([...medians].sort((a, b) => a - b));
  expect(medians[0]).toBeLessThan(80);
});
