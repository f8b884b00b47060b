/**
 * The interactive prompt loop. Models bash `eval.c: reader_loop` with `parse.y: read_secondary_line` and ash
 * `main.c: cmdloop`. Its state is checkpointed before each prompt.
 */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { SyntaxFault, type Unfinished, type ListNode } from '../syntax/index.ts';
import { countsBytes } from './locale.ts';
import { LineEditor, type EditorResult } from '../edit/index.ts';
import { LineAbort, LoopJump, FunctionReturn, ShellExit } from './control.ts';
import { completerFor } from './completion.ts';
import { expandHistory } from './history-expansion.ts';
import { loadHistory, rememberLine } from './history.ts';
import { reportSyntaxError } from './interpreter.ts';
import { giveTerminal, notifyJobs } from './jobs.ts';
import { expandPrompt } from './prompt.ts';
import { run } from './run.ts';
import type { Shell } from './shell.ts';
import { parseAll, readInputLine } from './standard-input.ts';
import { checkSignals, runTrap } from './traps.ts';
import { reap, takeSignals } from './waiting.ts';

/**
 * Runs the prompt loop. `resumed` is true in a cloned process, which continues just after its last
 * checkpoint.
 */
export function* runInteractive(sh: Shell, resumed = false): Sys<number> {
  if (!resumed && sh.history.length === 0) yield* loadHistory(sh);
  for (let first = resumed; ; first = false) {
    try {
      if (!first) yield* beforePrompt(sh);
      const lists = yield* readCommand(sh);
      if (lists === 'eof') {
        if (yield* mayLeave(sh)) return sh.status;
        continue;
      }
      const warned = sh.warnedJobs;
      for (const list of lists) yield* run(sh, list);
      if (warned && lists.length > 0) sh.warnedJobs = false;
    } catch (error) {
      if (error instanceof LineAbort) sh.status = error.status;
      else if (error instanceof LoopJump || error instanceof FunctionReturn) sh.status = 0;
      else throw error;
      yield* resetAfterAbort(sh);
    }
  }
}

function* beforePrompt(sh: Shell): Sys<void> {
  if (sh.status !== 0 && sh.ownStatus) yield* sys.evidence(sh.ownStatus);
  yield* sys.record({ kind: 'line-end', status: sh.status, error: '' });
  if (sh.isBash || sh.dialect === 'ash') yield* notifyJobs(sh);
  else yield* reap(sh);
  const { terminal, ownPgid, ownPid, warnedJobs, promptsAgain, leavesNext, killedJobs } = sh;
  yield* sys.checkpoint({
    snapshot: sh.snapshot(),
    own: { terminal, ownPgid, ownPid, warnedJobs, promptsAgain, leavesNext, killedJobs },
  });
}

/** Restores state that an aborted command may have left changed. */
function* resetAfterAbort(sh: Shell): Sys<void> {
  while (sh.vars.scopes.length > 0) sh.vars.popScope();
  sh.calls = [];
  sh.loopDepth = 0;
  sh.noErrExit = 0;
  sh.runningTrap = 0;
  sh.tailProcess = false;
  yield* giveTerminal(sh, sh.ownPgid);
}

/**
 * Handles EOF at the prompt and returns true if the shell should exit. If there are stopped jobs, the first EOF
 * only prints a warning.
 */
function* mayLeave(sh: Shell): Sys<boolean> {
  const stopped = sh.jobs.some((j) => j.state === 'stopped');
  if (stopped && !sh.warnedJobs) {
    yield* sh.stderr(sh.isBash ? 'exit\nThere are stopped jobs.\n' : 'You have stopped jobs.\n');
    sh.warnedJobs = true;
    return false;
  }
  yield* sh.stderr(
    sh.isBash ? (sh.login ? 'logout\n' : 'exit\n') : sh.dialect === 'ash' ? '\n' : '',
  );
  return true;
}

/** Reads one command with its continuation lines. On a syntax error, prints it and returns no commands. */
function* readCommand(sh: Shell): Sys<ListNode[] | 'eof'> {
  let text = '';
  let remembered = '';
  let within: Unfinished['within'];
  for (;;) {
    const first = text === '';
    if (first && sh.isBash) yield* promptCommand(sh);
    const second = !first || sh.promptsAgain;
    sh.promptsAgain = false;
    const prompt = yield* expandPrompt(sh, sh.vars.get(second ? 'PS2' : 'PS1') ?? '');
    const got = yield* readLine(sh, prompt);
    yield* checkSignals(sh);
    if (got.kind === 'interrupt') {
      sh.status = 130;
      yield* sys.record(
        first ? { kind: 'prompt-interrupt' } : { kind: 'open-quote', isOpen: false },
      );
      const action = sh.traps.get('INT');
      if (action) yield* runTrap(sh, action);
      if (action && sh.isBash) yield* sh.stderr('\n');
      return [];
    }
    if (sh.leavesNext) throw new ShellExit(0);
    if (got.kind === 'eof') {
      if (first) return 'eof';
      return yield* endWithin(sh, text);
    }
    const expands = sh.isBash && sh.has('histexpand') && within !== 'here-document';
    const expanded = expands ? yield* expandHistory(sh, got.text, within === "'") : got.text;
    if (expanded === undefined) return [];
    text += `${expanded}\n`;
    remembered = yield* rememberLine(sh, remembered, expanded, text);
    try {
      const lists = parseAll(sh, text, 1, false);
      if (lists.length > 0)
        yield* sys.record({ kind: 'line', text: text.trim(), directory: sh.cwd });
      if (sh.has('verbose')) yield* sh.stderr(text);
      return lists;
    } catch (error) {
      if (!(error instanceof SyntaxFault)) throw error;
      within = error.unfinished?.within;
      if (error.unfinished?.kind === 'quote')
        yield* sys.record({ kind: 'open-quote', isOpen: true });
      if (error.unfinished) continue;
      yield* sys.record({ kind: 'line', text: text.trim() });
      yield* reportSyntaxError(sh, error);
      sh.status = 2;
      return [];
    }
  }
}

function* endWithin(sh: Shell, text: string): Sys<ListNode[] | 'eof'> {
  const warnings: string[] = [];
  try {
    const lists = parseAll(sh, text, 1, true, (warning) => warnings.push(warning));
    for (const warning of warnings) {
      if (sh.isBash) yield* sh.stderr(`${sh.prefix(undefined)}warning: ${warning}\n`);
    }
    return lists;
  } catch (error) {
    if (!(error instanceof SyntaxFault)) throw error;
    if (sh.dialect === 'dash') yield* sh.stderr('\n');
    yield* reportSyntaxError(sh, error);
    // After EOF inside a quote, bash abandons only the quoted text, and its next prompt is still the
    // continuation prompt (PS2).
    sh.promptsAgain = sh.isBash && error.unfinished?.kind === 'quote';
    sh.leavesNext = sh.promptsAgain;
    sh.status = 2;
    if (sh.dialect === 'dash') throw new ShellExit(2);
    return [];
  }
}

function* promptCommand(sh: Shell): Sys<void> {
  const command = sh.vars.get('PROMPT_COMMAND');
  if (!command) return;
  const { status } = sh;
  yield* sh.interp.runText(sh, command, 1);
  sh.status = status;
}

function* readLine(sh: Shell, prompt: string): Sys<EditorResult> {
  if (sh.terminal === undefined || sh.dialect === 'dash') return yield* readPlain(sh, prompt);
  if (sh.dialect === 'ash') {
    // After `stty -echo`, ash does no line editing.
    const { echo, icanon } = yield* sys.tcgetattr(0);
    if (!echo && icanon) return yield* readPlain(sh, prompt);
  }
  if (sh.has('notify')) yield* sys.sigaction('CHLD', 'catch');
  const editor = new LineEditor(sh.isBash ? 'readline' : 'ash', sh.history, completerFor(sh), {
    trapped: !!sh.traps.get('INT'),
    ...(sh.isBash ? { runTraps: () => runTrapsAtPrompt(sh) } : {}),
  });
  editor.killed = sh.killed;
  editor.countsBytes = sh.isBash && countsBytes(sh);
  if (sh.isBash && sh.shopt.has('checkwinsize')) {
    const { rows, cols } = yield* sys.winsize(0);
    sh.vars.set('COLUMNS', String(cols));
    sh.vars.set('LINES', String(rows));
  }
  const result = yield* editor.readLine(prompt);
  sh.killed = editor.killed;
  return result;
}

/** Runs the traps for pending signals, except SIGINT (^C), which the line editor handles. */
function* runTrapsAtPrompt(sh: Shell): Sys<boolean> {
  yield* takeSignals(sh);
  const mine = sh.pendingSignals.filter((s) => s !== 'INT' && sh.traps.get(s));
  sh.pendingSignals = sh.pendingSignals.filter((s) => !mine.includes(s));
  for (const signal of mine) yield* runTrap(sh, sh.traps.get(signal)!);
  const ended = sh.has('notify') ? sh.jobs.length : 0;
  if (ended > 0) yield* notifyJobs(sh);
  return mine.length > 0 || sh.jobs.length < ended;
}

/** dash has no line editor and relies on the terminal's line discipline. */
function* readPlain(sh: Shell, prompt: string): Sys<EditorResult> {
  yield* sh.stderr(prompt);
  const line = yield* sys.attempt(readInputLine(), 'EINTR');
  if (line instanceof SysError) {
    yield* sys.sigpending();
    yield* sh.stderr('\n');
    return { kind: 'interrupt' };
  }
  return line === '' ? { kind: 'eof' } : { kind: 'line', text: line.replace(/\n$/, '') };
}
