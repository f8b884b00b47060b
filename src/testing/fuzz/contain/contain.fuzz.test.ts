/** A fixed small share of `npm run test:fuzz -- contain`, and the faults that are planted on purpose. */
import { expect, it } from 'vitest';
import { RandomSource } from '../../../lib/base';
import { sample } from '../../sample';
import { KINDS } from './corpus';
import { deepText } from './deep';
import { formMachines, Machines } from './machines';
import { foundIn } from './main';
import { tryPlants } from './planted';
import { batchOf, giveBatch } from './seeds';
import { smallest } from './shrink';

const SEED = 57;
const TEXTS = 8;
/** Of those that are deep: each comes several times. */
const DEEP_TEXTS = 3;
/** For busy machines; each takes some seconds. */
const PATIENCE = { timeout: 900_000 };
const PLAYED = sample('kinds of fuzzed input', [...KINDS.entries()], { oneIn: 3 });

it('ends only what read the text, whatever it was', PATIENCE, () => {
  const machines = new Machines(formMachines());
  const numbers = PLAYED.map(([number]) => number);
  const found = numbers.flatMap((i) => giveBatch(machines, batchOf(SEED, i, TEXTS), new Set()));
  expect(found).toEqual([]);
});

it('ends what is deeper than the stacks of browsers in its own words', PATIENCE, async () => {
  const random = new RandomSource(SEED);
  const batches = PLAYED.map(([number, kind]) => {
    const own = random.stream(kind);
    const texts = Array.from({ length: DEEP_TEXTS }, () => deepText(own, kind));
    return { seed: SEED, number, kind, texts };
  });
  expect(await foundIn(batches)).toEqual([]);
});

it(
  'finds one planted fault each in a program, a request and a machine, and nobody else ended',
  PATIENCE,
  () => {
    expect(tryPlants()).toEqual([]);
  },
);

it('makes a text small', () => {
  const does = (text: string) => text.includes('a') && text.includes('👩');
  expect(smallest('xxaxx (((👩))) yy', does, 100)).toBe('a👩');
});
