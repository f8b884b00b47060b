/** A small fixed sample of `npm run test:fuzz -- contain`, and the deliberately injected faults. */
import { expect, it } from 'vitest';
import { RandomSource } from '../../../src/lib/base/index.ts';
import { sample } from '../../../src/testing/sample.ts';
import { KINDS } from './corpus.ts';
import { deepText } from './deep.ts';
import { formMachines, Machines } from './machines.ts';
import { foundIn } from './main.ts';
import { tryPlants } from './planted.ts';
import { batchOf, giveBatch } from './seeds.ts';
import { smallest } from './shrink.ts';

const SEED = 57;
const TEXTS = 8;
/** Number of deeply nested inputs; each is run several times. */
const DEEP_TEXTS = 3;
/** A generous timeout for busy computers; each test takes a few seconds. */
const PATIENCE = { timeout: 900_000 };
const PLAYED = sample([...KINDS.entries()], 6);

it('any input ends only the program that read it', PATIENCE, () => {
  const machines = new Machines(formMachines());
  const numbers = PLAYED.map(([number]) => number);
  const found = numbers.flatMap((i) => giveBatch(machines, batchOf(SEED, i, TEXTS), new Set()));
  expect(found).toEqual([]);
});

it(
  "input nested deeper than browser stacks allow fails with the program's own error",
  { ...PATIENCE, tags: ['slow'] },
  async () => {
    const random = new RandomSource(SEED);
    const batches = PLAYED.map(([number, kind]) => {
      const own = random.stream(kind);
      const texts = Array.from({ length: DEEP_TEXTS }, () => deepText(own, kind));
      return { seed: SEED, number, kind, texts };
    });
    expect(await foundIn(batches)).toEqual([]);
  },
);

it(
  'finds one injected fault each in a program, a request and a node, and nothing else stops',
  PATIENCE,
  () => {
    expect(tryPlants()).toEqual([]);
  },
);

it('shrinks an input', () => {
  const does = (text: string) => text.includes('a') && text.includes('👩');
  expect(smallest('xxaxx (((👩))) yy', does, 100)).toBe('a👩');
});
