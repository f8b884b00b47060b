/** The signal handlers that Go's runtime installs in every program (`runtime/signal_unix.go`). */
import { sys, type Signal, type Sys } from '../../linux/kernel/index.ts';
import { Exit } from './exit.ts';
import { FatalError } from './values.ts';

const FATAL: readonly Signal[] = ['HUP', 'INT', 'TERM'];
const DROPPED: readonly Signal[] = ['PIPE', 'USR1', 'USR2', 'ALRM'];

/** Restores the runtime's own handling. Outside PID 1, a fatal signal's default action has the same result. */
export function* resetSignal(signal: Signal): Sys<void> {
  const isCaught = signal === 'QUIT' || (FATAL.includes(signal) && (yield* sys.getpid()) === 1);
  yield* sys.sigaction(
    signal,
    isCaught ? 'catch' : DROPPED.includes(signal) ? 'ignore' : 'default',
  );
}

export function* installHandlers(): Sys<void> {
  const fatal = (yield* sys.getpid()) === 1 ? FATAL : [];
  for (const signal of [...fatal, ...DROPPED, 'QUIT' as const]) yield* resetSignal(signal);
}

/** The exit code of PID 1, which survives the signal that the runtime raises again (`dieFromSignal`). */
export const SURVIVED = 2;

/** How a program ends after a signal that it didn't ask for. */
export const endBy = (signal: Signal, traces: string): Exit | FatalError =>
  signal === 'QUIT'
    ? new FatalError(`SIGQUIT: quit\nPC=0x47a3e1 m=0 sigcode=0\n\n${traces}`)
    : new Exit(SURVIVED);
