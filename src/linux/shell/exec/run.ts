/**
 * Executes syntax trees: lists, pipelines, compound commands. Models bash `execute_cmd.c` and ash `eval.c`.
 * `set -e`, ERR traps and signals are checked at the same points as in those shells.
 */
import { EndlessMatch } from '../../../lib/base/index.ts';
import { atDepth, sys, type Sys } from '../../kernel/index.ts';
import { MemoryExhausted } from '../memory.ts';
import { type ListItem, type ListNode, type Node, type PipelineNode } from '../syntax/index.ts';
import { ShellExit } from './control.ts';
import { runCompound } from './compound.ts';
import { ArithmeticFault, UnboundInArithmetic } from './arithmetic.ts';
import { ArithmeticAbort } from './expand.ts';
import { runCoprocess } from './coprocess.ts';
import { addJob, giveTerminal, jobText, sweepJobs, waitForeground } from './jobs.ts';
import {
  applyPlan,
  closePlan,
  openRedirects,
  RedirectFault,
  restoreSaved,
  type Plan,
} from './redirect.ts';
import { oweFor } from './rounds.ts';
import type { Shell } from './shell.ts';
import { reportTime } from './time-report.ts';
import { runSimple } from './simple.ts';
import { spawnSubshell } from './spawning.ts';
import { checkSignals, runPseudoTrap } from './traps.ts';
import { definingFile, isInFunction } from './call-stack.ts';
import { noteFunction } from './exported-functions.ts';
import { ReadonlyFault } from './variables.ts';

/** Maximum command nesting: the depth at which infinite recursion overflows the real shell's stack. */
const DEPTH_MAX = 8000;

/** Runs any syntax tree node and returns its exit status, which is also stored in `$?`. */
export function* run(sh: Shell, node: Node): Sys<number> {
  if (sh.depth >= DEPTH_MAX) yield* overflow(sh);
  sh.depth++;
  try {
    return yield* atDepth(sh.depth, guard(sh, runNode(sh, node)));
  } finally {
    sh.depth--;
  }
}

function* runNode(sh: Shell, node: Node): Sys<number> {
  switch (node.k) {
    case 'list':
      return yield* runList(sh, node);
    case 'and-or':
      return yield* runAndOr(sh, node);
    case 'pipeline':
      return yield* runPipeline(sh, node);
    case 'function':
      return yield* defineFunction(sh, node.name, node.body);
    case 'coproc':
      return yield* runCoprocess(sh, node);
    case 'simple': {
      if (sh.traps.has('DEBUG')) yield* debugTrap(sh, node.line);
      const status = yield* guard(sh, runSimple(sh, node));
      sh.pipeStatus = [status];
      sh.status = status;
      yield* checkSignals(sh);
      return yield* settle(sh, status);
    }
    default:
      return yield* runRedirected(sh, node);
  }
}

function* outOfMemory(sh: Shell, error: MemoryExhausted | EndlessMatch): Sys<never> {
  const bytes = error instanceof MemoryExhausted ? error.bytes : 0;
  const texts = {
    bash: `xmalloc: cannot allocate ${bytes} bytes`,
    dash: 'Out of space',
    ash: 'out of memory',
  };
  yield* sh.complain(texts[sh.dialect], undefined);
  throw sh.fatal(2);
}

/**
 * Handles excessive recursion. Real shells crash with a stack overflow, but that would end a terminal
 * session, so an interactive shell prints an error instead.
 */
function* overflow(sh: Shell): Sys<never> {
  if (!sh.interactive) yield* sys.kill(sh.ownPid, 'SEGV');
  const name = sh.calls.at(-1)?.name ?? 'eval';
  yield* sh.complain(`${name}: maximum function nesting level exceeded (${DEPTH_MAX})`);
  throw sh.fatal(1);
}

/** Runs the DEBUG trap, if one is set, before the command on the given line. */
function* debugTrap(sh: Shell, line: number): Sys<void> {
  sh.line = line;
  yield* runPseudoTrap(sh, 'DEBUG');
}

function* defineFunction(sh: Shell, name: string, body: Node): Sys<number> {
  sh.functions.set(name, body);
  sh.definedIn.set(name, definingFile(sh));
  noteFunction(sh, name);
  sh.status = 0;
  yield* checkSignals(sh);
  return 0;
}

/** Converts errors that abort a command into its exit status. */
function* guard(sh: Shell, work: Sys<number>): Sys<number> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof ReadonlyFault) {
      const text = sh.isBash ? 'readonly variable' : 'is read only';
      yield* sh.complain(`${error.variable}: ${text}`, sh.isBash ? undefined : sh.builtin);
      throw sh.isBash ? sh.fatal(1) : sh.fatal(2);
    }
    if (error instanceof ArithmeticAbort) throw sh.fatal(error.status);
    if (error instanceof RedirectFault) return 1;
    // An arithmetic error outside `$((...))`, such as assigning an invalid value to an integer variable.
    if (error instanceof ArithmeticFault || error instanceof UnboundInArithmetic) {
      yield* sh.complain(error.message);
      throw sh.fatal(sh.isBash ? 1 : 2);
    }
    if (error instanceof MemoryExhausted || error instanceof EndlessMatch)
      yield* outOfMemory(sh, error);
    throw error;
  }
}

/** Sets `$?`. With `set -e`, a failure exits the shell here. */
export function* settle(sh: Shell, status: number): Sys<number> {
  sh.status = status;
  if (status === 0 || sh.noErrExit > 0) return status;
  if (sh.traps.has('ERR') && (!isInFunction(sh) || sh.has('errtrace'))) {
    yield* runPseudoTrap(sh, 'ERR');
  }
  if (sh.has('errexit')) throw new ShellExit(status);
  return status;
}

function* runList(sh: Shell, list: ListNode): Sys<number> {
  const tail = sh.tailProcess;
  oweFor(sh, list.items, 2);
  let status = list.items.length === 0 ? 0 : sh.status;
  for (let i = 0; i < list.items.length; i++) {
    if (sh.has('noexec') && !sh.interactive) return sh.status;
    const item = list.items[i]!;
    sh.tailProcess = tail && i === list.items.length - 1;
    if (item.background) status = yield* runBackground(sh, item);
    else status = yield* run(sh, item.node);
  }
  sh.status = status;
  return status;
}

/**
 * Runs an && or || list. For `set -e` and the ERR trap, a failure counts only if it comes from the last
 * command.
 */
function* runAndOr(sh: Shell, node: Extract<Node, { k: 'and-or' }>): Sys<number> {
  const tail = sh.tailProcess;
  const last = node.rest.at(-1);
  oweFor(sh, node.rest, 2);
  sh.tailProcess = false;
  let status = yield* untested(sh, node.first);
  for (const next of node.rest) {
    if ((status === 0) !== (next.op === '&&')) continue;
    if (next !== last) status = yield* untested(sh, next.node);
    else {
      sh.tailProcess = tail;
      return yield* sh.inBranch(run(sh, next.node));
    }
  }
  return status;
}

/** Runs a syntax tree node with `set -e` suspended. */
function* untested(sh: Shell, node: Node): Sys<number> {
  sh.noErrExit++;
  try {
    return yield* run(sh, node);
  } finally {
    sh.noErrExit--;
  }
}

/** Runs a command in the background (`command &`). */
function* runBackground(sh: Shell, item: ListItem): Sys<number> {
  const { node } = item;
  const monitor = sh.has('monitor');
  const spec = sh.isBash && monitor && node.k === 'simple' ? node.words[0]?.text : undefined;
  if (spec?.startsWith('%')) return yield* sh.interp.runText(sh, `bg ${spec}`);
  const text = jobText(sh, node).replace(/^! /, '');
  let pids: number[];
  if (node.k === 'pipeline' && node.commands.length > 1 && !node.negate) {
    pids = yield* spawnPipeline(sh, node, true);
  } else {
    const fds = monitor ? [] : yield* nullInput(sh);
    const place = { asynchronous: true, fds, ...(monitor ? { pgid: 0 } : {}) };
    pids = [yield* spawnSubshell(sh, node, place)];
    for (const [, ours] of fds) yield* sys.close(ours);
  }
  sh.lastBackground = pids.at(-1)!;
  const job = addJob(sh, pids, text, true);
  if (sh.interactive && !sh.subshell && sh.isBash)
    yield* sh.stderr(`[${job.id}] ${pids.at(-1)!}\n`);
  sh.status = 0;
  yield* checkSignals(sh);
  return 0;
}

function* nullInput(sh: Shell): Sys<(readonly [number, number])[]> {
  if (!sh.userFds.has(0)) return [];
  try {
    const fd = yield* sys.open('/dev/null', { read: true });
    const high = yield* sys.dup(fd, 10);
    yield* sys.close(fd);
    return [[0, high]];
  } catch {
    return [];
  }
}

function* runPipeline(sh: Shell, node: PipelineNode): Sys<number> {
  const begin = node.timed ? yield* sys.clock() : undefined;
  const tail = sh.tailProcess;
  if (node.negate || node.timed || node.commands.length > 1) sh.tailProcess = false;
  let status: number;
  if (node.negate) sh.noErrExit++;
  try {
    if (node.commands.length === 0) status = 0;
    else if (node.commands.length === 1) {
      status = yield* run(sh, node.commands[0]!);
    } else status = yield* runPipes(sh, node);
  } finally {
    if (node.negate) sh.noErrExit--;
    sh.tailProcess = tail;
  }
  if (begin) {
    const end = yield* sys.clock();
    yield* reportTime(sh, node.timed!, end.monotonicUs - begin.monotonicUs);
  }
  if (node.negate) {
    sh.status = status === 0 ? 1 : 0;
    return sh.status;
  }
  if (node.commands.length > 1) return yield* settle(sh, status);
  sh.status = status;
  return status;
}

function* runPipes(sh: Shell, node: PipelineNode): Sys<number> {
  if (sh.shopt.has('lastpipe') && !sh.has('monitor')) return yield* runLastHere(sh, node);
  const pids = yield* spawnPipeline(sh, node, false);
  const job = addJob(sh, pids, jobText(sh, node), false);
  if (sh.has('monitor')) yield* giveTerminal(sh, pids[0]!);
  const status = yield* waitForeground(sh, job.id);
  if (sh.has('monitor')) yield* giveTerminal(sh, sh.ownPgid);
  sweepJobs(sh);
  yield* checkSignals(sh);
  return status;
}

/** Runs a pipeline with its last command in this shell instead of a subshell (`shopt -s lastpipe`). */
function* runLastHere(sh: Shell, node: PipelineNode): Sys<number> {
  const [readEnd, writeEnd] = yield* sys.pipe();
  const input = yield* sys.dup(readEnd, 10);
  const output = yield* sys.dup(writeEnd, 10);
  yield* sys.close(readEnd);
  yield* sys.close(writeEnd);
  const first: PipelineNode = { ...node, commands: node.commands.slice(0, -1) };
  const pids = yield* spawnPipeline(sh, first, false, output);
  yield* sys.close(output);
  const job = addJob(sh, pids, jobText(sh, node), false);
  const saved = yield* applyPlan(sh, { changes: [[0, input]], opened: [input] });
  let status: number;
  sh.noErrExit++;
  try {
    status = yield* run(sh, node.commands.at(-1)!);
  } finally {
    sh.noErrExit--;
    yield* restoreSaved(sh, saved);
  }
  const before = yield* waitForeground(sh, job.id);
  sh.pipeStatus = [...sh.pipeStatus, status];
  sweepJobs(sh);
  yield* checkSignals(sh);
  return sh.has('pipefail') && status === 0 ? before : status;
}

/**
 * Starts the commands of a pipeline. `lastOutput` is the descriptor that receives the last command's output.
 */
function* spawnPipeline(
  sh: Shell,
  node: PipelineNode,
  asynchronous: boolean,
  lastOutput = -1,
): Sys<number[]> {
  const pids: number[] = [];
  const monitor = sh.has('monitor');
  let input = -1;
  if (asynchronous && !monitor) input = (yield* nullInput(sh))[0]?.[1] ?? -1;
  for (let i = 0; i < node.commands.length; i++) {
    const last = i === node.commands.length - 1;
    const fds: [number, number][] = [];
    let next = -1;
    let output = -1;
    if (!last) {
      const [readEnd, writeEnd] = yield* sys.pipe();
      next = yield* sys.dup(readEnd, 10);
      output = yield* sys.dup(writeEnd, 10);
      yield* sys.close(readEnd);
      yield* sys.close(writeEnd);
      fds.push([1, output]);
      if (node.both[i]) fds.push([2, output]);
    } else if (lastOutput >= 0) fds.push([1, lastOutput]);
    if (input >= 0) fds.push([0, input]);
    const pgid = monitor ? { pgid: pids[0] ?? 0 } : {};
    const command = node.commands[i]!;
    const place = { fds, asynchronous, listsJobs: command.k !== 'subshell', ...pgid };
    pids.push(yield* spawnSubshell(sh, command, place));
    if (monitor && i === 0 && !asynchronous) yield* giveTerminal(sh, pids[0]!);
    if (input >= 0) yield* sys.close(input);
    if (output >= 0) yield* sys.close(output);
    input = next;
  }
  return pids;
}

type CompoundWithRedirects = Exclude<
  Node,
  { k: 'list' | 'and-or' | 'pipeline' | 'function' | 'coproc' | 'simple' }
>;

function* runRedirected(sh: Shell, node: CompoundWithRedirects): Sys<number> {
  const tail = sh.tailProcess;
  if (node.redirects.length === 0) {
    return yield* afterCompound(sh, node, yield* guard(sh, runCompound(sh, node, run)));
  }
  sh.tailProcess = false;
  let plan: Plan;
  try {
    plan = yield* openRedirects(sh, node.redirects);
  } catch (error) {
    if (!(error instanceof RedirectFault)) throw error;
    return yield* settle(sh, sh.isBash ? 1 : sh.dialect === 'dash' ? 2 : 1);
  }
  if (node.k === 'subshell') {
    const status = yield* runCompound(sh, node, run, plan.changes);
    yield* closePlan(plan);
    return yield* afterCompound(sh, node, status);
  }
  const saved = yield* applyPlan(sh, plan);
  let status: number;
  try {
    status = yield* guard(sh, runCompound(sh, node, run));
  } finally {
    yield* restoreSaved(sh, saved);
    sh.tailProcess = tail;
  }
  return yield* afterCompound(sh, node, status);
}

function* afterCompound(sh: Shell, node: CompoundWithRedirects, status: number): Sys<number> {
  yield* checkSignals(sh);
  if (node.k === 'subshell' || node.k === 'cond' || node.k === 'arith') {
    sh.pipeStatus = [status];
    return yield* settle(sh, status);
  }
  sh.status = status;
  return status;
}
