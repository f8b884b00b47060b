/** `npm run test:conformance -- raft`: runs the Raft test cases and counts how many pass. */
import type { OracleRunner } from '../../src/testing/conformance/runner.ts';
import { isRaftFile, observeRaftCase, runRaftCase } from '../../src/testing/conformance/raft.ts';

export const runRaftFile: OracleRunner = (file, content, options) => {
  if (!isRaftFile(content)) return undefined;
  let passed = 0;
  const failed: string[] = [];
  const chosen = content.scenarios.filter(
    ({ id }) => options.only.length === 0 || options.only.some((prefix) => id.startsWith(prefix)),
  );
  for (const test of chosen) {
    const failures = runRaftCase(test);
    if (failures.length === 0) passed++;
    else {
      failed.push(test.id);
      options.print(`FAILED ${test.id}`);
      for (const failure of failures.slice(0, 5)) options.print(`  ${failure}`);
    }
  }
  options.write?.(file, { ...content, scenarios: chosen.map(observeRaftCase) });
  return { passed, failures: failed };
};
