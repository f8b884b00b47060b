/** The quick tests of plain `npm test`. They need no browser, no root and no packs. */
import { listModules, readModules } from '../module-graph.ts';

const FOLDERS = ['src', 'tools', 'workers'];

let modules: ReturnType<typeof readModules> | undefined;

const graph = () => (modules ??= readModules(FOLDERS));

export const unitTests = (): string[] =>
  listModules(FOLDERS).filter((file) => /[.]test[.]tsx?$/.test(file));

/** The unit tests that are among these files, or that import one of them, directly or not. */
function testsReaching(files: readonly string[]): string[] {
  const importers = new Map<string, string[]>();
  for (const [from, imports] of graph())
    for (const { runs, to } of imports)
      if (runs && to) importers.set(to, [...(importers.get(to) ?? []), from]);
  const reached = new Set(files);
  for (const file of reached) for (const from of importers.get(file) ?? []) reached.add(from);
  return unitTests().filter((test) => reached.has(test));
}

/** A test that imports one of these modules can run whole simulated nodes, which takes seconds. */
const WHOLE_NODE = ['src/sim/node/machine.ts', 'src/sim/node/programs.ts'];
/** Other tests that are slow, or that need packs. */
const GATE_ONLY = [
  /\bfuzz[.]test[.]ts$/,
  /^(tools\/conformance|src\/testing\/compatibility)\//,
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
