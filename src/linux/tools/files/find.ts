/** find: the directory traversal. Models findutils and BusyBox. */
import { deeper, errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { ExpressionReader, type Item, type Plan, type Test } from './find-expression.ts';
import { joinPath, statOrNone } from './paths.ts';
import { runCommand } from '../system/run-command.ts';
import type { Context, Tool } from '../tool.ts';

function* walk(tool: Context, item: Item, test: Test, plan: Plan): Sys<void> {
  if (plan.quit) return;
  plan.pruned = false;
  const inside = item.depth >= plan.minDepth;
  if (!plan.depthFirst && inside) yield* test(item);
  const pruned = plan.pruned;
  if (item.stat.type === 'dir' && item.depth < plan.maxDepth && !pruned && !plan.quit) {
    const found = yield* sys.attempt(sys.readdir(item.path));
    if (found instanceof SysError) {
      const shown = tool.busybox ? item.path : `'${item.path}'`;
      yield* tool.warn(`${shown}: ${errnoText(found.errno)}`);
    }
    const entries = found instanceof SysError ? [] : found;
    for (const { name } of entries) {
      if (name === '.' || name === '..') continue;
      const path = joinPath(item.path, name);
      const stat =
        (plan.follow ? yield* statOrNone(path) : undefined) ?? (yield* statOrNone(path, false));
      if (stat)
        yield* deeper(
          walk(tool, { path, name, stat, depth: item.depth + 1, start: item.start }, test, plan),
        );
    }
  }
  if (plan.depthFirst && inside) yield* test(item);
}

function* runFind(tool: Context): Sys<number> {
  let args = [...tool.args];
  const plan: Plan = {
    minDepth: 0,
    maxDepth: Infinity,
    depthFirst: false,
    follow: false,
    pruned: false,
    quit: false,
    hasAction: false,
    batches: [],
  };
  while (/^-[LHP]$/.test(args[0] ?? '')) plan.follow = args.shift() === '-L';
  const cut = args.findIndex((a) => a.startsWith('-') || a === '(' || a === '!');
  const paths = cut < 0 ? args : args.slice(0, cut);
  args = cut < 0 ? [] : args.slice(cut);
  const reader = new ExpressionReader(tool, args, plan, (yield* sys.clock()).unixUs);
  let test = yield* reader.parse();
  if (!plan.hasAction) {
    const inner = test;
    test = function* (item) {
      if (yield* inner(item)) yield* tool.print(`${item.path}\n`);
      return true;
    };
  }
  for (const path of paths.length > 0 ? paths : ['.']) {
    const stat = yield* sys.attempt(sys.lstat(path));
    if (stat instanceof SysError) {
      yield* tool.warn(
        tool.busybox ? `${path}: ${errnoText(stat.errno)}` : `'${path}': ${errnoText(stat.errno)}`,
      );
      continue;
    }
    const name = path.replace(/\/+$/, '').replace(/^.*\//, '') || '/';
    yield* walk(tool, { path, name, stat, depth: 0, start: path }, test, plan);
  }
  for (const batch of plan.batches) {
    if (batch.paths.length > 0 && (yield* runCommand(tool, [...batch.argv, ...batch.paths])) !== 0)
      tool.status = 1;
  }
  return tool.status;
}

export const find: Tool = {
  name: 'find',
  readsOwnWords: true,
  usage: 'find [-HL] [PATH]... [OPTIONS] [ACTIONS]',
  gnuUsage: 'Usage: find [-H] [-L] [-P] [-Olevel] [-D debugopts] [path...] [expression]',
  run: runFind,
};
