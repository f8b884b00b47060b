/**
 * fast-check for all property-based tests, with a fixed seed so that nothing fails at random. `npm run
 * test:fuzz -- properties` supplies new seeds through DRYDOCK_SEED and DRYDOCK_RUNS.
 */
import * as fc from 'fast-check';

const { DRYDOCK_SEED: seed = '1', DRYDOCK_RUNS: runs = '100' } = process.env;
fc.configureGlobal({ seed: Number(seed), numRuns: Number(runs) });

export { fc };
