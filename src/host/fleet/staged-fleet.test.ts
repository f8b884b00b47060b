import { expect, it } from 'vitest';
import { DeferredCode } from '../../lib/base/index.ts';
import { DEFAULT_SCENARIO } from '../../sim/loop/index.ts';
import { ToyMachine } from '../../sim/loop/testdata/toy-machine.ts';
import { ClusterDriver } from '../driver/driver.ts';
import { LocalFleet } from './fleet.ts';
import { StagedFleet } from './staged-fleet.ts';

type Use = (code: DeferredCode) => unknown;

/** Runs a cluster whose nodes call `use` in the middle of each step after 200 ms. */
async function play(isLoaded: boolean, use: Use) {
  const code = new DeferredCode();
  if (isLoaded) code.loaded = {};
  class Needy extends ToyMachine {
    override step(...args: Parameters<ToyMachine['step']>) {
      const outputs = super.step(...args);
      return args[0] < 200_000 || use(code) ? outputs : [];
    }
  }
  let jobs = 0;
  const fleet = new StagedFleet(
    (compute) => new LocalFleet((config) => new Needy(config), compute),
    () => `job ${++jobs}`,
    () => Promise.resolve({ code: {} }),
    code,
  );
  const driver = new ClusterDriver(
    () => fleet,
    () => undefined,
  );
  try {
    await driver.start({
      scenario: { ...DEFAULT_SCENARIO, nodes: 4 },
      speed: 1,
      paused: true,
      workers: 1,
    });
    await driver.runTo(100_000);
    await driver.removeNode('node4');
    await driver.attempt({ node: 'node2', command: 'wait', timeoutUs: 50_000 });
    expect(code.loaded !== undefined).toBe(isLoaded);
    await driver.runTo(500_000);
    const { stdout } = await driver.exec({ node: 'node1', command: 'compute' });
    return { stdout, jobs, hash: await driver.traceHash() };
  } finally {
    await driver.stop();
  }
}

const swallowing: Use = (code) => {
  try {
    return code.code;
  } catch {
    return undefined;
  }
};

it.each<[string, Use]>([
  ['needs deferred code', (code) => code.code],
  ['swallows the error for missing code', swallowing],
  ['only asks for a job', () => true],
])('gives the same run as with all code loaded if a node %s', async (_, use) => {
  const expected = await play(true, use);
  expect(expected.jobs).toBe(1);
  expect(await play(false, use)).toEqual(expected);
});
