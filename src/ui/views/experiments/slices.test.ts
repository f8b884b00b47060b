import { expect, test } from 'vitest';
import { inSlices, laboratory, SPREADS, timeElections } from '../../../sim/experiments/index.ts';
import { drawSlices } from './slices.ts';

/** Plays an experiment whose every step takes 40 ms, and returns what the page draws. */
async function drawn<T>(results: Iterator<T>): Promise<T[]> {
  let now = 0;
  const next = inSlices(results, () => (now += 40));
  const all: T[] = [];
  const draw = async (result: T) => all.push(result);
  await drawSlices(async () => next(), draw, new AbortController().signal);
  return all;
}

test('election times arrive in parts, and end as those of separate trials', async () => {
  const results = await drawn(laboratory.timeSpreads(11));
  expect(results.map((times) => times[1]!.length)).toEqual([3, 6, 9, 11]);
  expect(results.at(-1)).toEqual(SPREADS.map((range, i) => timeElections(range, i ? 11 : 2)));
});

test('false positives arrive in the order in which they happen', async () => {
  const results = await drawn(laboratory.watchBusyMembers(false, 1));
  const { falseDeaths: all, progress: end } = results.at(-1)!;
  expect([results.length, end]).toEqual([9, 1]);
  expect(results[1]!.falseDeaths).not.toEqual([]);
  for (const { falseDeaths, progress, seconds } of results)
    expect(falseDeaths).toEqual(all.filter(({ at }) => at <= Math.round(progress * seconds)));
});

test('nothing is simulated while the page draws, or after it has left', async () => {
  let steps = 0;
  let finishDrawing = () => {};
  const endless = { next: () => ({ value: ++steps }) };
  const next = inSlices(endless, () => 100 * steps);
  const controller = new AbortController();
  const draw = () => new Promise<void>((resolve) => (finishDrawing = resolve));
  const playing = drawSlices(async () => next(), draw, controller.signal);
  const settle = () => new Promise((resolve) => setTimeout(resolve));
  await settle();
  expect(steps).toBe(1);
  finishDrawing();
  await settle();
  expect(steps).toBe(2);
  controller.abort();
  finishDrawing();
  await playing;
  expect(steps).toBe(2);
});
