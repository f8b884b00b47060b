/**
 * A small sample of `npm run test:fuzz -- cluster`, plus tests that its checkers report deliberately injected
 * bugs. `FUZZ_SEED` runs one seed.
 */
import { expect, test } from 'vitest';
import { sample } from '../../../src/testing/sample.ts';
import { ClusterRun, formShape, shapeOf, type FormedSwarm } from './cluster-run.ts';
import { MUTANTS } from './mutants.ts';

const only = process.env['FUZZ_SEED'];
/**
 * In seed 704, a power cut interrupts the removal of a task's container. Seed 2001 damages a swarm folder, and
 * seed 5061 restores the log of a removed Raft member.
 */
const SEEDS = only === undefined ? [1, 2, 3, 4, 5, 6, 704, 2001, 5061] : [Number(only)];
/** Number of additional seeds to try if the recorded seed no longer exposes a deliberately injected bug. */
const MORE_SEEDS = 30;

const formed = new Map<number, FormedSwarm>();

function swarmFor(seed: number): FormedSwarm {
  const shape = shapeOf(seed);
  const swarm = formed.get(shape) ?? formShape(shape);
  formed.set(shape, swarm);
  return swarm;
}

test.each(sample(SEEDS, 6))('seed %i', { tags: ['slow'] }, (seed) => {
  const { violation, story } = new ClusterRun(swarmFor(seed), seed).run();
  expect(violation?.message, story.join('\n')).toBeUndefined();
});

test.each(sample(MUTANTS, 4))('is caught: $name', (mutant) => {
  const { caughtBy, seed } = mutant;
  const seeds = [seed, ...Array.from({ length: MORE_SEEDS }, (_, i) => i + 1)];
  const seen = seeds.some((each) => {
    const swarm = swarmFor(each);
    const takeOut = mutant.plant(swarm.cluster);
    try {
      const { violation } = new ClusterRun(swarm, each).run();
      return violation !== undefined && caughtBy.includes(violation.property);
    } finally {
      takeOut();
    }
  });
  expect(seen).toBe(true);
});
