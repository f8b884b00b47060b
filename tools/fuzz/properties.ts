/**
 * `npm run test:fuzz -- properties`: runs the property-based unit tests, which use one fixed seed in `npm
 * test`, with other seeds.
 */
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { tool } from '../run-tool.ts';
import { UNIT_TESTS } from '../unit-tests/kinds.ts';

/**
 * The import path that marks a test file as property-based. Such a test gets its seed from testing/properties.ts,
 * so this fuzzer can change the seed.
 */
const SOURCE = "testing/properties.ts'";

/** Runs the tests once per seed and returns the exit code. */
export function runPropertySeeds(from: number, to: number): number {
  const tests = globSync(UNIT_TESTS).filter((file) => readFileSync(file, 'utf8').includes(SOURCE));
  let failed = 0;
  for (let seed = from; seed <= to; seed++) {
    const env = { ...process.env, DRYDOCK_SEED: String(seed) };
    const args = tool('vitest', 'run', '--reporter=dot', ...tests);
    const { status, stdout } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
    if (status === 0) continue;
    failed++;
    console.log(
      `${stdout}\nFAILED seed ${seed}: DRYDOCK_SEED=${seed} npx vitest run ${tests.join(' ')}`,
    );
  }
  console.log(`${to - from + 1 - failed} passed, ${failed} failed`);
  return failed > 0 ? 1 : 0;
}
