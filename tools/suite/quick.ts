/** The quick tests of plain `npm test`. They need no browser, no root and no packs. */
import { testsReaching, unitTests } from './unit-tests.ts';

/** A test that imports one of these modules can run whole simulated nodes, which takes seconds. */
const WHOLE_NODE = ['src/sim/node/machine.ts', 'src/sim/node/programs.ts'];
/** Other tests that are slow, or that need packs. */
const GATE_ONLY = [
  /\bfuzz[.]test[.]ts$/,
  /^src\/testing\/(conformance|compatibility)\//,
  /\/(exec\/rounds|tools\/help|traffic\/traffic|pack-notices|write-packs)[.]test[.]ts$/,
];

/** The quick tests that run whole nodes. */
const ON_WHOLE_NODES: readonly string[] = ['src/labs/built-in/main-labs.test.ts'];

export function quickTests(): string[] {
  const slow = new Set(testsReaching(WHOLE_NODE));
  return [
    ...ON_WHOLE_NODES,
    ...unitTests().filter(
      (test) => !slow.has(test) && !GATE_ONLY.some((pattern) => pattern.test(test)),
    ),
  ];
}

export function otherTests(): string[] {
  const quick = new Set(quickTests());
  return unitTests().filter((file) => !quick.has(file));
}
