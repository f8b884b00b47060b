/** tsort: topological sort of pairs of names. Models coreutils `src/tsort.c`. */
import { compareText } from '../../../lib/go-compat/index.ts';
import type { Sys } from '../../kernel/index.ts';
import { type Context, type Tool } from '../tool.ts';

interface Item {
  readonly name: string;
  /** Number of predecessors not yet printed. */
  before: number;
  /** Successors, most recently added first. */
  readonly after: Item[];
  printed: boolean;
}

function readItems(words: readonly string[]): Item[] {
  const items = new Map<string, Item>();
  const itemOf = (name: string) => {
    const known = items.get(name) ?? { name, before: 0, after: [], printed: false };
    items.set(name, known);
    return known;
  };
  for (let i = 0; i + 1 < words.length; i += 2) {
    const first = itemOf(words[i]!);
    const second = itemOf(words[i + 1]!);
    if (first === second) continue;
    second.before++;
    first.after.unshift(second);
  }
  return [...items.values()].sort((a, b) => compareText(a.name, b.name));
}

/** Returns the names in a cycle and removes the cycle's last edge. */
function breakLoop(items: readonly Item[]): string[] {
  const way: Item[] = [];
  // The search walks backward from an item that may not be in a cycle itself. The first predecessor that it
  // visits twice is in the cycle.
  const known = new Set<Item>();
  for (;;)
    for (const item of items) {
      if (item.before === 0) continue;
      const [last] = way;
      if (!last) {
        way.unshift(item);
        continue;
      }
      const at = item.after.indexOf(last);
      if (at < 0) continue;
      if (!known.has(item)) {
        known.add(item);
        way.unshift(item);
        continue;
      }
      last.before--;
      item.after.splice(at, 1);
      return way.slice(0, way.indexOf(item) + 1).map(({ name }) => name);
    }
}

function* runTsort(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '' });
  if (operands.length > 1) yield* tool.usage(`extra operand '${operands[1]!}'`);
  const path = operands[0] ?? '-';
  const text = yield* tool.inputText(path);
  if (text === undefined) return 1;
  const words = text.split(/[ \t\n]+/).filter((word) => word !== '');
  if (words.length % 2 > 0) yield* tool.fail(`${path}: input contains an odd number of tokens`);
  const items = readItems(words);
  for (let left = items.length; left > 0;) {
    const ready = items.filter((item) => item.before === 0 && !item.printed);
    for (const item of ready) {
      yield* tool.print(`${item.name}\n`);
      item.printed = true;
      left--;
      for (const next of item.after) if (--next.before === 0) ready.push(next);
    }
    if (left === 0) break;
    yield* tool.warn(`${path}: input contains a loop:`);
    for (const name of breakLoop(items)) yield* tool.warn(name);
  }
  return tool.status;
}

export const tsort: Tool = {
  name: 'tsort',
  gnuUsage: 'Usage: tsort [OPTION] [FILE]',
  only: 'gnu',
  authors: 'Mark Kettenis',
  run: runTsort,
};
