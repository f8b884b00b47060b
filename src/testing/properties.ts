/**
 * fast-check for all tests with random input: the same seed each time, so that nothing fails by chance. New
 * seeds come from `npm run test:fuzz -- properties`, by DRYDOCK_SEED and DRYDOCK_RUNS.
 */
import fc from 'fast-check';

const { DRYDOCK_SEED: seed = '1', DRYDOCK_RUNS: runs = '100' } = process.env;
fc.configureGlobal({ seed: Number(seed), numRuns: Number(runs) });

export { fc };
