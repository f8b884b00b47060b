/** Compares CPU sharing, capacity, overload and updates with a real engine's (e2e/recordings/load). */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { InlineCluster } from '../../src/host/inline/index.ts';
import { SECOND_US } from '../../src/lib/base/index.ts';
import { sample } from '../../src/testing/sample.ts';
import { LOAD_SCENARIOS, playLoad, recordingOf, type Readings } from './load-scenarios.ts';

const around = (real: number, by: number) => [real - by, real + by] as const;

/** The range that a reading must be in, by its unit. */
const RANGES: Readonly<Record<string, (real: number) => readonly [min: number, max: number]>> = {
  '% of CPU time': (real) => around(real, 8),
  'answers per second': (real) => around(real, real * 0.15),
  '% answered': (real) => around(real, 10),
  'tasks killed': (real) => [real, real],
  'requests lost': (real) => [real / 3, real * 3],
};

test.each(sample(LOAD_SCENARIOS, 8))('%s goes as on a real engine', async (name) => {
  const { engine, readings: real } = JSON.parse(readFileSync(recordingOf(name), 'utf8')) as {
    engine: string;
    readings: Readings;
  };
  const cluster = new InlineCluster({ seed: 1, nodes: 1, hub: 'real', engineVersion: engine });
  cluster.runFor(SECOND_US);
  const simulated = await playLoad(name, cluster);
  expect(Object.keys(simulated)).toEqual(Object.keys(real));
  for (const [what, value] of Object.entries(real)) {
    const [min, max] = RANGES[what.split(', ').at(-1)!]!(value);
    const message = `${what}: ${simulated[what]}, and ${value} on the real engine`;
    expect.soft(simulated[what], message).toBeGreaterThanOrEqual(min);
    expect.soft(simulated[what], message).toBeLessThanOrEqual(max);
  }
});
