/** The unit test files, and the modules that each of them runs. */
import { listModules, readModules } from '../module-graph.ts';

const FOLDERS = ['src', 'workers'];

let modules: ReturnType<typeof readModules> | undefined;

const graph = () => (modules ??= readModules(FOLDERS));

export const unitTests = (): string[] =>
  listModules(FOLDERS)
    .filter((file) => /[.]test[.]tsx?$/.test(file))
    .sort();

/** The unit tests that are among these files, or that import one of them, directly or not. */
export function testsReaching(files: readonly string[]): string[] {
  const importers = new Map<string, string[]>();
  for (const [from, imports] of graph())
    for (const { runs, to } of imports)
      if (runs && to) importers.set(to, [...(importers.get(to) ?? []), from]);
  const reached = new Set(files);
  for (const file of reached) for (const from of importers.get(file) ?? []) reached.add(from);
  return unitTests().filter((test) => reached.has(test));
}
