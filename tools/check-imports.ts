/**
 * Checks every import against the layering rule in import-rule.ts, and looks for cycles. `--types` also lists
 * the cycles that exist only through type imports, which some modules still have.
 */
import { isTest, misplacement, violation } from './import-rule.ts';
import { TYPE_CYCLES_ALLOWED, moduleOf } from './layers.ts';
import { readModules } from './module-graph.ts';

/** The check fails if it finds fewer modules or imports than this, so it can't pass merely by reading no files. */
const MODULES_MIN = 500;
const IMPORTS_MIN = 1000;

type Graph = ReadonlyMap<string, readonly string[]>;

/**
 * Finds import cycles with Tarjan's algorithm: strongly connected components of several files, or a file that
 * imports itself.
 */
function cycles(graph: Graph): string[][] {
  const order = new Map<string, number>();
  const low = new Map<string, number>();
  const stack: string[] = [];
  const found: string[][] = [];
  const walk = (file: string) => {
    low.set(file, order.size);
    order.set(file, order.size);
    stack.push(file);
    const targets = graph.get(file)!.filter((next) => graph.has(next));
    for (const next of targets) {
      if (!order.has(next)) walk(next);
      if (stack.includes(next)) low.set(file, Math.min(low.get(file)!, low.get(next)!));
    }
    if (low.get(file) !== order.get(file)) return;
    const members = stack.splice(stack.indexOf(file));
    if (members.length > 1 || targets.includes(file)) found.push(members);
  };
  for (const file of graph.keys()) if (!order.has(file)) walk(file);
  return found;
}

const atRunTime = new Map<string, string[]>();
const withTypes = new Map<string, string[]>();
const errors: string[] = [];
let count = 0;
for (const [from, imports] of readModules(['src', 'tools', 'workers'])) {
  count += imports.length;
  const misplaced = misplacement(from);
  if (misplaced) errors.push(`${from}: ${misplaced}`);
  for (const { specifier, to, names } of imports) {
    const reason =
      to === undefined ? 'no such file: name it with its extension' : violation(from, to, names);
    if (reason) errors.push(`${from} -> ${to ?? specifier}: ${reason}`);
  }
  if (isTest(from) && !from.includes('/testdata/')) continue;
  atRunTime.set(
    from,
    imports.flatMap(({ runs, to }) => (runs && to ? [to] : [])),
  );
  withTypes.set(
    from,
    imports.flatMap(({ to }) => to ?? []),
  );
}
for (const members of cycles(atRunTime)) errors.push(`cycle: ${members.join(', ')}`);
for (const members of cycles(withTypes)) {
  const text = `cycle among types: ${members.join(', ')}`;
  if (!members.every((file) => TYPE_CYCLES_ALLOWED.includes(moduleOf(file) ?? '')))
    errors.push(text);
  else if (process.argv.includes('--types')) console.log(text);
}
if (atRunTime.size < MODULES_MIN || count < IMPORTS_MIN)
  errors.push(`fewer than ${MODULES_MIN} files or ${IMPORTS_MIN} imports were read`);
for (const error of errors) console.error(error);
console.log(`${atRunTime.size} files, ${count} imports, ${errors.length} violations`);
process.exitCode = errors.length === 0 ? 0 : 1;
