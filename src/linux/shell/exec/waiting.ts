/**
 * Waiting for child processes and collecting their statuses. If a child other than the awaited one exits, its
 * status is saved for a later `wait`. Models bash `jobs.c: waitchld` and ash `jobs.c: dowait`.
 */
import {
  SIGNALS,
  signalByName as signalOfText,
  signalNumber,
  sys,
  SysError,
  type Signal,
  type Sys,
  type WaitStatus,
} from '../../kernel/index.ts';
import { ShellExit } from './control.ts';
import type { Job, Shell } from './shell.ts';

export const SIGNAL_NAMES = SIGNALS.slice(1) as readonly Signal[];

/** Signal names by number, up to the last real-time signal. 32 and 33 are reserved by the C library. */
export function signalNameByNumber(number: number): string | undefined {
  if (number < 34) return SIGNAL_NAMES[number - 1];
  if (number > 64) return undefined;
  if (number <= 49) return `RTMIN${number === 34 ? '' : `+${number - 34}`}`;
  return `RTMAX${number === 64 ? '' : `-${64 - number}`}`;
}

/** Formats the list of all signals as bash's `kill -l` prints it. */
export function signalListText(): string {
  let text = '';
  let column = 0;
  for (let number = 1; number <= 64; number++) {
    const name = signalNameByNumber(number);
    if (name === undefined) continue;
    column++;
    text += `${String(number).padStart(2)}) SIG${name}${column % 5 === 0 ? '\n' : '\t'}`;
  }
  return `${text}\n`;
}

/** Parses a signal name (with or without SIG) or number. Signal 0 only checks that a process exists. */
export function signalByName(text: string): Signal | 0 | undefined {
  return /^0+$/.test(text) ? 0 : signalOfText(text);
}

const DESCRIPTIONS: Readonly<Partial<Record<Signal, string>>> = {
  HUP: 'Hangup',
  INT: 'Interrupt',
  QUIT: 'Quit',
  ILL: 'Illegal instruction',
  TRAP: 'Trace/breakpoint trap',
  ABRT: 'Aborted',
  BUS: 'Bus error',
  FPE: 'Floating point exception',
  KILL: 'Killed',
  USR1: 'User defined signal 1',
  SEGV: 'Segmentation fault',
  SYS: 'Bad system call',
  USR2: 'User defined signal 2',
  PIPE: 'Broken pipe',
  ALRM: 'Alarm clock',
  TERM: 'Terminated',
  XCPU: 'CPU time limit exceeded',
  XFSZ: 'File size limit exceeded',
  STOP: 'Stopped (signal)',
  TSTP: 'Stopped',
  TTIN: 'Stopped (tty input)',
  TTOU: 'Stopped (tty output)',
};

export function describeSignal(signal: Signal): string {
  return DESCRIPTIONS[signal] ?? signal;
}

/** The `$?` value for an exited or stopped process. */
export function statusOf(result: WaitStatus): number {
  if (result.exitCode !== undefined) return result.exitCode;
  const signal = result.termSignal ?? result.stopSignal;
  return signal === undefined ? 0 : 128 + signalNumber(signal);
}

/** Records a wait status in the process's job. */
export function recordResult(sh: Shell, result: WaitStatus): void {
  const index = sh.jobs.findIndex((job) => job.pids.includes(result.pid));
  if (index < 0) {
    if (result.stopSignal === undefined && !result.continued) {
      sh.finished.set(result.pid, statusOf(result));
    }
    return;
  }
  // Unlike bash, ash and dash ignore the notification that a stopped job has been continued.
  if (result.continued && !sh.isBash) return;
  const job = updateJob(sh.jobs[index]!, result);
  sh.jobs[index] = job;
  if (job.state === 'done' && job.coprocess) forgetCoprocess(sh, job.coprocess);
}

/** Unsets a finished coprocess's array. Its descriptors are closed after the next command. */
function forgetCoprocess(sh: Shell, { name, fds }: NonNullable<Job['coprocess']>): void {
  sh.vars.unset(name);
  sh.vars.unset(`${name}_PID`);
  sh.substitutedFds.push(...fds.filter((fd) => sh.userFds.has(fd)));
}

export function updateJob(job: Job, result: WaitStatus): Job {
  if (result.continued) return { ...job, state: 'running', background: true };
  if (result.stopSignal !== undefined) {
    const notified = job.state === 'stopped' && job.notified;
    return { ...job, state: 'stopped', signal: result.stopSignal, notified };
  }
  const results = job.pids.map((pid, i) =>
    pid === result.pid ? statusOf(result) : job.results[i],
  );
  const done = results.every((r) => r !== undefined);
  const last = job.pids.at(-1) === result.pid;
  const { signal: _old, ...rest } = job;
  const signal = last ? result.termSignal : job.state === 'stopped' ? undefined : job.signal;
  return {
    ...rest,
    results,
    state: done ? 'done' : job.state,
    ...(signal === undefined ? {} : { signal }),
    ...(result.termSignal === 'INT' ? { interrupted: true } : {}),
    notified: done ? false : job.notified,
  };
}

/** Blocks until this child ends. Signals that arrive in the meantime are collected, and the wait continues. */
export function* waitResult(sh: Shell, pid: number, untraced: boolean): Sys<WaitStatus> {
  for (;;) {
    const result = yield* sys.attempt(sys.waitpid(pid, untraced));
    if (!(result instanceof SysError)) return result;
    if (result.errno === 'ECHILD') return { pid, exitCode: 127 };
    if (result.errno !== 'EINTR') throw result;
    sh.pendingSignals.push(...(yield* sys.sigpending()));
  }
}

/**
 * Waits for a foreground command. Shells catch SIGINT, so it even ends a script that is PID 1, which gets no
 * signal without a handler. bash goes on if the command survived the signal.
 * Known difference: PID 1 catches it only during this wait, which keeps busy loops cheap.
 */
export function* waitOrQuit(sh: Shell, pid: number, untraced: boolean): Sys<WaitStatus> {
  if (sh.ownPid !== 1 || sh.interactive || sh.traps.has('INT'))
    return yield* waitResult(sh, pid, untraced);
  yield* sys.sigaction('INT', 'catch');
  const result = yield* waitResult(sh, pid, untraced);
  const signals = [...sh.pendingSignals, ...(yield* sys.sigpending())];
  sh.pendingSignals = signals.filter((signal) => signal !== 'INT');
  if (!(sh.isBash && sh.traps.has('EXIT'))) yield* sys.sigaction('INT', 'default');
  if (signals.includes('INT') && (!sh.isBash || result.termSignal === 'INT'))
    throw new ShellExit(128 + signalNumber('INT'));
  return result;
}

/** Collects pending signals. Their traps run at the next command. */
export function* takeSignals(sh: Shell): Sys<void> {
  // Real shells just read a flag to check for pending signals, but here the check is a system call. Inside a
  // loop, skip it if the shell catches no signals, and add its CPU time to `owedUs` to be charged later.
  const catches = (sh.interactive && !sh.subshell) || sh.traps.size > 0;
  if (sh.loopDepth > 0 && !catches) {
    sh.owedUs++;
    return;
  }
  if (sh.loopDepth === 0 && sh.owedUs > 0) {
    // Now that the loop has ended, consume the CPU time that it accumulated, so that later commands run at
    // the right virtual time.
    yield* sys.work(sh.owedUs, 0);
    sh.owedUs = 0;
  }
  for (const signal of yield* sys.sigpending()) sh.pendingSignals.push(signal);
}

/** Collects status changes of children without blocking. */
export function* reap(sh: Shell): Sys<void> {
  for (;;) {
    const result = yield* sys.attempt(sys.waitpidNow(-1, true));
    if (result instanceof SysError) {
      if (result.errno === 'EINTR') continue;
      return;
    }
    if (!result) return;
    recordResult(sh, result);
  }
}
