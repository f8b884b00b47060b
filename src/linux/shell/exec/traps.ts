/**
 * Traps and the shell's own signal handling. Models bash `trap.c`, `sig.c` and ash `trap.c`: traps run
 * between commands, and an interactive shell discards its line on ^C.
 */
import { signalNumber, sys, type Signal, type Sys } from '../../kernel/index.ts';
import { LineAbort } from './control.ts';
import type { Shell } from './shell.ts';
import { takeSignals } from './waiting.ts';

/** Runs after every command: collects pending signals and runs their traps. */
export function* checkSignals(sh: Shell): Sys<void> {
  yield* takeSignals(sh);
  while (sh.pendingSignals.length > 0) {
    const signal = sh.pendingSignals.shift()!;
    yield* handleSignal(sh, signal);
  }
}

/** Signals that kill a shell. bash runs its EXIT trap first. */
export const FATAL_SIGNALS: readonly Signal[] = ['HUP', 'INT', 'USR1', 'USR2', 'ALRM', 'TERM'];

/** Handles a fatal signal: runs the EXIT trap, then kills the shell with that signal. */
function* dieOf(sh: Shell, signal: Signal): Sys<void> {
  const action = sh.traps.get('EXIT');
  sh.traps.delete('EXIT');
  sh.status = 128 + signalNumber(signal);
  if (action) yield* runTrap(sh, action);
  yield* sys.sigaction(signal, 'default');
  yield* sys.kill(sh.ownPid, signal);
}

function* handleSignal(sh: Shell, signal: Signal): Sys<void> {
  const action = sh.traps.get(signal);
  if (action !== undefined && action !== '') {
    yield* runTrap(sh, action);
    return;
  }
  const dies = action === undefined && sh.isBash && !sh.interactive && sh.traps.has('EXIT');
  if (dies && FATAL_SIGNALS.includes(signal)) yield* dieOf(sh, signal);
  if (signal === 'INT' && sh.interactive) {
    yield* sh.stderr('\n');
    throw new LineAbort(128 + signalNumber('INT'));
  }
}

/** Runs a trap's commands, preserving `$?`. */
export function* runTrap(sh: Shell, action: string): Sys<void> {
  const { status, line, pipeStatus } = sh;
  sh.runningTrap++;
  try {
    yield* sh.interp.runText(sh, action);
  } finally {
    sh.runningTrap--;
  }
  sh.status = status;
  sh.line = line;
  sh.pipeStatus = pipeStatus;
}

/** Runs the ERR, EXIT, DEBUG or RETURN trap, if it is set and no trap is already running. */
export function* runPseudoTrap(sh: Shell, name: 'ERR' | 'EXIT' | 'DEBUG' | 'RETURN'): Sys<void> {
  const action = sh.traps.get(name);
  if (action === undefined || action === '' || sh.runningTrap > 0) return;
  yield* runTrap(sh, action);
}
