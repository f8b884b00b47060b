/**
 * Simple commands: assignments, redirections and command lookup. Models bash `execute_cmd.c:
 * execute_simple_command` and ash `eval.c: evalcommand`.
 */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { isAssign, type Assign, type Node, type SimpleNode, type Word } from '../syntax/index.ts';
import { builtinFor, type Builtin } from '../builtins/index.ts';
import { assign } from './assign.ts';
import { reportExecError, reportMissing } from './complaints.ts';
import { FunctionReturn, ShellExit } from './control.ts';
import { expandText, expandWords } from './expand.ts';
import { addJob, giveTerminal, jobText, waitForeground } from './jobs.ts';
import {
  applyPlan,
  closePlan,
  keepSaved,
  openRedirects,
  RedirectFault,
  restoreSaved,
  type Plan,
  type Saved,
} from './redirect.ts';
import { remember, rememberedPath } from './remembered.ts';
import type { Shell } from './shell.ts';
import { locate, spawnFile, type Located, type Placement } from './spawning.ts';
import { trace, traceAssign, traceCommand, tracePrompt } from './tracing.ts';
import { runPseudoTrap } from './traps.ts';
import { ReadonlyFault, type Variable } from './variables.ts';
import { append } from '../lists.ts';

/** Maximum function call depth. Debian's dash enforces one; the other shells do not. */
const DASH_CALLS_MAX = 1000;
const NO_PLAN: Plan = { changes: [], opened: [] };

export function* runSimple(sh: Shell, node: SimpleNode): Sys<number> {
  sh.line = node.line;
  sh.builtin = undefined;
  sh.substitutionStatus = undefined;
  const declares = node.words.some(isAssign);
  const argv = declares
    ? yield* expandDeclaration(sh, node.words)
    : yield* expandWords(sh, node.words);
  if (argv.length === 0) return yield* runBare(sh, node);
  // `%1` on its own is a command that brings the job to the foreground.
  if (sh.isBash && sh.has('monitor') && argv[0]!.startsWith('%')) argv.unshift('fg');
  const name = argv[0]!;
  const last = argv.at(-1)!;
  const builtin = builtinFor(sh, name);
  const fn = builtin?.special === true && !sh.isBash ? undefined : sh.functions.get(name);
  if (!builtin) sh.ownStatus = undefined;
  else noteBuiltin(sh, name, node);
  let plan: Plan = NO_PLAN;
  try {
    if (node.redirects.length > 0) plan = yield* openRedirects(sh, node.redirects);
  } catch (error) {
    // A real shell sets up an external program's redirections in the child process, so a fatal error in them
    // ends only that command, not the shell.
    if (!fn && !builtin && error instanceof ShellExit) return error.status;
    if (!(error instanceof RedirectFault)) throw error;
    return redirectFailure(sh, fn ? undefined : builtin);
  }
  sh.line = node.line;
  let status: number;
  if (fn)
    status = yield* withEnvironment(sh, node.assigns, argv, callFunction(sh, name, fn, argv, plan));
  else if (builtin) status = yield* runBuiltin(sh, builtin, node, argv, plan);
  else status = yield* runExternal(sh, argv, node, plan);
  yield* closeSubstituted(sh);
  if (sh.isBash) sh.vars.set('_', last);
  return status;
}

function noteBuiltin(sh: Shell, name: string, { words, line, redirects }: SimpleNode): void {
  const ends = name === 'exit' || name === 'return';
  const isMessage = name === 'echo' && redirects.every(({ op }) => op === '>&');
  if (sh.branches > 0 && (ends || isMessage)) return;
  // Without a literal status, these pass on an earlier one.
  if (ends && !/^\d+$/.test(words[1]?.text ?? '')) return;
  const isOwn = ends || name === 'false' || name === 'test' || name === '[';
  sh.ownStatus = isOwn
    ? { kind: 'script-exit', command: words.map(({ text }) => text).join(' '), line }
    : undefined;
}

function redirectFailure(sh: Shell, builtin: Builtin | undefined): number {
  const status = sh.dialect === 'dash' ? 2 : 1;
  if (builtin?.special === true && !sh.isBash) throw sh.fatal(status);
  return status;
}

function* closeSubstituted(sh: Shell): Sys<void> {
  for (const fd of sh.substitutedFds.splice(0)) {
    sh.userFds.delete(fd);
    yield* sys.close(fd);
  }
}

/** Expands the arguments of a declaration builtin. Assignments among them are not split. */
function* expandDeclaration(sh: Shell, words: readonly (Word | Assign)[]): Sys<string[]> {
  const out: string[] = [];
  for (const word of words) {
    if (!isAssign(word)) append(out, yield* expandWords(sh, [word]));
    else if (word.array || !word.value) out.push(word.text);
    else {
      const index = word.index ? `[${word.index.text}]` : '';
      const value = yield* expandText(sh, word.value, true);
      out.push(`${word.name}${index}${word.append ? '+' : ''}=${value}`);
    }
  }
  return out;
}

/** Runs a command that has only assignments and redirections. */
function* runBare(sh: Shell, node: SimpleNode): Sys<number> {
  let saved: Saved | undefined;
  if (node.redirects.length > 0) {
    try {
      const plan = yield* openRedirects(sh, node.redirects);
      if (sh.isBash) yield* closePlan(plan);
      else saved = yield* applyPlan(sh, plan);
    } catch (error) {
      if (!(error instanceof RedirectFault)) throw error;
      return sh.dialect === 'dash' ? 2 : 1;
    }
  }
  try {
    return yield* assignAll(sh, node);
  } finally {
    if (saved) yield* restoreSaved(sh, saved);
  }
}

function* assignAll(sh: Shell, node: SimpleNode): Sys<number> {
  const traced: [string, string | undefined][] = [];
  for (const item of node.assigns) {
    // bash traces an assignment to PS4 with the old PS4 as its prefix.
    const isPrompt = sh.isBash && item.name === 'PS4' && sh.has('xtrace');
    const before = isPrompt ? yield* tracePrompt(sh) : undefined;
    const shown = yield* assign(sh, item);
    if (sh.has('xtrace')) traced.push([traceAssign(sh, shown, item), before]);
  }
  for (const [text, prompt] of traced) yield* trace(sh, text, prompt);
  if (sh.isBash) sh.vars.set('_', '');
  return sh.substitutionStatus ?? 0;
}

/**
 * Prints an error and returns true if the variable is readonly. Used for an assignment in front of a command,
 * where bash skips the assignment but still runs the command.
 */
function* isLocked(sh: Shell, name: string): Sys<boolean> {
  if (!sh.vars.lookup(name)?.readonly) return false;
  yield* sh.complain(`${name}: readonly variable`, undefined);
  return true;
}

/** Runs a command with variable assignments that apply only while it runs. */
function* withEnvironment(
  sh: Shell,
  assigns: readonly Assign[],
  argv: readonly string[],
  work: Sys<number>,
): Sys<number> {
  if (assigns.length === 0) {
    yield* traceCommand(sh, [], argv);
    return yield* work;
  }
  const before = new Map<string, Variable | undefined>();
  const shown: string[] = [];
  for (const item of assigns) {
    if (sh.isBash && (yield* isLocked(sh, item.name))) continue;
    if (!before.has(item.name)) before.set(item.name, sh.vars.raw(item.name));
    shown.push(yield* assign(sh, item));
    sh.vars.patch(item.name, { exported: true });
  }
  yield* traceCommand(sh, shown, argv);
  try {
    return yield* work;
  } finally {
    for (const [name, variable] of before) {
      if (sh.vars.raw(name)?.readonly) continue;
      if (variable) sh.vars.replace(name, variable);
      else sh.vars.unset(name);
    }
  }
}

/**
 * Suspends the DEBUG and RETURN traps for a function call, unless `set -T` is on, and returns the suspended
 * traps. The function may set its own.
 */
function hideTraps(sh: Shell): ReadonlyMap<string, string> {
  const hidden = new Map<string, string>();
  if (sh.has('functrace')) return hidden;
  for (const name of ['DEBUG', 'RETURN']) {
    const action = sh.traps.get(name);
    if (action === undefined) continue;
    hidden.set(name, action);
    sh.traps.delete(name);
  }
  return hidden;
}

function* callFunction(
  sh: Shell,
  name: string,
  body: Node,
  argv: readonly string[],
  plan: Plan,
): Sys<number> {
  if (sh.dialect === 'dash' && sh.calls.length >= DASH_CALLS_MAX) {
    yield* sh.complain(`Maximum function recursion depth (${DASH_CALLS_MAX}) reached`, undefined);
    throw sh.fatal(2);
  }
  const saved = plan.changes.length > 0 ? yield* applyPlan(sh, plan) : undefined;
  const { positional, calls, tailProcess, loopDepth } = sh;
  const hidden = hideTraps(sh);
  sh.positional = argv.slice(1);
  const file = sh.definedIn.get(name) ?? 'environment';
  sh.calls = [...calls, { name, isFile: false, file, line: sh.line }];
  sh.tailProcess = false;
  if (sh.dialect !== 'ash') sh.loopDepth = 0;
  sh.vars.pushScope();
  try {
    return yield* sh.interp.run(sh, body);
  } catch (error) {
    if (error instanceof FunctionReturn) return error.status;
    throw error;
  } finally {
    if (sh.traps.has('RETURN')) yield* runPseudoTrap(sh, 'RETURN');
    for (const [key, action] of hidden) if (!sh.traps.has(key)) sh.traps.set(key, action);
    sh.vars.popScope();
    sh.positional = positional;
    sh.calls = calls;
    sh.tailProcess = tailProcess;
    sh.loopDepth = loopDepth;
    if (saved) yield* restoreSaved(sh, saved);
  }
}

function* runBuiltin(
  sh: Shell,
  builtin: Builtin,
  node: SimpleNode,
  argv: readonly string[],
  plan: Plan,
): Sys<number> {
  let saved: Saved | undefined;
  // Apply the redirections only after tracing, so that `set -x` output goes to the shell's own stderr.
  const work = function* (): Sys<number> {
    if (plan.changes.length > 0) saved = yield* applyPlan(sh, plan);
    return yield* callBuiltin(sh, builtin, node, argv);
  };
  sh.keepRedirects = false;
  try {
    // `exec` passes them on to its program.
    const isExec = builtin.name === 'exec' && argv.length > 1;
    const lasting = builtin.special === true && !sh.isBash && !isExec;
    if (lasting || node.assigns.length === 0) {
      const shown: string[] = [];
      for (const item of node.assigns) shown.push(yield* assign(sh, item));
      yield* traceCommand(sh, shown, argv);
      return yield* work();
    }
    return yield* withEnvironment(sh, node.assigns, argv, work());
  } finally {
    sh.builtin = undefined;
    if (saved) {
      if (sh.keepRedirects) yield* keepSaved(saved);
      else yield* restoreSaved(sh, saved);
    }
    sh.keepRedirects = false;
  }
}

function* callBuiltin(
  sh: Shell,
  builtin: Builtin,
  node: SimpleNode,
  argv: readonly string[],
): Sys<number> {
  sh.builtin = argv[0];
  try {
    const status = yield* sys.attemptExcept(builtin.run(sh, argv, node.words), 'EPIPE');
    if (!(status instanceof SysError)) return status;
    if (status.errno === 'EINTR') return 130;
    const text = sh.errorText(status);
    if (sh.isBash) yield* sh.complain(`write error: ${text}`);
    else if (sh.dialect === 'dash') yield* sh.complain(`${argv[0]!}: I/O error`);
    else yield* sh.stderr(`${sh.applet}: write error: ${text}\n`);
    return 1;
  } catch (error) {
    // In bash, a builtin that assigns to a readonly variable just fails. Only a plain assignment (`x=1`) aborts
    // the command line.
    if (!(error instanceof ReadonlyFault) || !sh.isBash) throw error;
    const speaks = ['declare', 'typeset', 'local'].includes(argv[0]!);
    yield* sh.complain(`${error.variable}: readonly variable`, speaks ? argv[0] : undefined);
    return 1;
  }
}

function* runExternal(
  sh: Shell,
  argv: readonly string[],
  node: SimpleNode,
  plan: Plan,
): Sys<number> {
  const { assigns } = node;
  const env = sh.vars.environment();
  const shown: string[] = [];
  let path = sh.vars.get('PATH');
  const before = new Map<string, Variable | undefined>();
  for (const item of assigns) {
    if (sh.isBash && (yield* isLocked(sh, item.name))) continue;
    const value = item.value ? yield* expandText(sh, item.value, true) : '';
    env[item.name] = item.append ? (env[item.name] ?? '') + value : value;
    if (item.name === 'PATH') path = env[item.name];
    shown.push(`${item.name}=${value}`);
    // Set the variable temporarily, so that later assignments can use it (`a=1 b=$a command`).
    if (assigns.length > 1 && !sh.vars.raw(item.name)?.readonly) {
      if (!before.has(item.name)) before.set(item.name, sh.vars.raw(item.name));
      sh.vars.replace(item.name, { value: env[item.name]!, exported: true });
    }
  }
  for (const [key, variable] of before) {
    if (variable) sh.vars.replace(key, variable);
    else sh.vars.unset(key);
  }
  yield* traceCommand(sh, shown, argv);
  const name = argv[0]!;
  const found = yield* findCommand(sh, name, path);
  if (found.kind !== 'file') {
    const saved = plan.changes.length > 0 ? yield* applyPlan(sh, plan) : undefined;
    const known = sh.isBash && path === sh.vars.get('PATH') && rememberedPath(sh, name);
    yield* sys.record({ kind: 'not-found', argv: argv.slice(0, 20) });
    yield* sys.evidence({ kind: 'exec-failed', argv: argv.slice(0, 20) });
    const status = yield* reportMissing(sh, known ? known.path : name, found);
    if (saved) yield* restoreSaved(sh, saved);
    return name === '' ? 127 : status;
  }
  if (sh.isBash) env['_'] = found.path;
  const status = yield* sys.attempt(function* () {
    if (sh.tailProcess && sh.traps.size === 0) {
      yield* applyPlan(sh, plan);
      return yield* becomeFile(sh, found.path, argv, env);
    }
    return yield* startFile(sh, found.path, argv, env, plan, jobText(sh, node));
  });
  return status instanceof SysError ? yield* reportExecError(sh, name, status) : status;
}

/** Looks up a command by name, first in the hash table and then in PATH. */
function* findCommand(sh: Shell, name: string, path: string | undefined): Sys<Located> {
  // A PATH set just for this command bypasses the hash table.
  if (path !== sh.vars.get('PATH')) return yield* locate(sh, name, path);
  const known = rememberedPath(sh, name);
  // bash does not search PATH again if the cached file is gone.
  const found = yield* locate(sh, known && sh.isBash ? known.path : name, path);
  if (found.kind === 'file') remember(sh, name, found.path, (known?.hits ?? 0) + 1);
  return found;
}

/** Replaces this process. A file without a shebang is run as a script. */
export function* becomeFile(
  sh: Shell,
  path: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
): Sys<number> {
  yield* sys.attempt(sys.exec(path, argv, env), 'ENOEXEC');
  const place: Placement = {};
  const pid = yield* spawnFile(sh, path, argv, env, place);
  const job = addJob(sh, [pid], argv.join(' '), false);
  return yield* waitForeground(sh, job.id);
}

function* startFile(
  sh: Shell,
  path: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  plan: Plan,
  text: string,
): Sys<number> {
  const monitor = sh.has('monitor');
  let pid: number;
  try {
    pid = yield* spawnFile(sh, path, argv, env, {
      fds: plan.changes,
      ...(monitor ? { pgid: 0 } : {}),
    });
  } finally {
    yield* closePlan(plan);
  }
  if (monitor) yield* giveTerminal(sh, pid);
  const job = addJob(sh, [pid], text, false);
  const status = yield* waitForeground(sh, job.id);
  if (monitor) yield* giveTerminal(sh, sh.ownPgid);
  return status;
}
