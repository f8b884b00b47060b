/**
 * Job control: process groups, the terminal's foreground group, and status notifications. Models bash
 * `jobs.c` and ash `jobs.c`, with their different formats.
 */
import { signalNumber, sys, type Sys, type WaitStatus } from '../../kernel/index.ts';
import { printNode, type Node } from '../syntax/index.ts';
import { LineAbort, LoopJump } from './control.ts';
import type { Job, Shell } from './shell.ts';
import { runTrap } from './traps.ts';
import {
  describeSignal,
  reap,
  recordResult,
  statusOf,
  takeSignals,
  waitOrQuit,
} from './waiting.ts';
import { largest } from '../lists.ts';

/** The command text stored with a job. */
export function jobText(sh: Shell, node: Node): string {
  return printNode(node, sh.isBash ? 'job' : 'ash');
}

export function addJob(sh: Shell, pids: readonly number[], text: string, background: boolean): Job {
  const id = largest(sh.jobs.map((j) => j.id)) + 1;
  const job: Job = {
    id,
    pgid: pids[0]!,
    pids,
    text,
    results: pids.map(() => undefined),
    state: 'running',
    background,
    notified: true,
    controlled: sh.has('monitor'),
  };
  sh.jobs.push(job);
  return job;
}

export function findJob(sh: Shell, id: number): Job | undefined {
  return sh.jobs.find((j) => j.id === id);
}

export function removeJob(sh: Shell, id: number): void {
  sh.jobs = sh.jobs.filter((j) => j.id !== id);
}

export function replaceJob(sh: Shell, job: Job): void {
  sh.jobs = sh.jobs.map((j) => (j.id === job.id ? job : j));
}

/** Returns the current job (`%+`) and the previous job (`%-`). Stopped jobs take priority, then newer jobs. */
export function currentJobs(sh: Shell): readonly [Job | undefined, Job | undefined] {
  const known = sh.jobs.length > 0 ? sh.jobs : sh.parentJobs;
  const alive = known.filter((j) => j.state !== 'done' || !j.notified);
  const order = [
    ...alive.filter((j) => j.state === 'stopped').reverse(),
    ...alive.filter((j) => j.state !== 'stopped').reverse(),
  ];
  return [order[0], order[1]];
}

/** Looks up a job by its job spec: `%1`, `%+`, `%-`, `%name` or `%?text`. */
export function jobBySpec(sh: Shell, spec: string): Job | undefined {
  return ownJobBySpec(sh, spec) ?? parentJobBySpec(sh, spec);
}

function parentJobBySpec(sh: Shell, spec: string): Job | undefined {
  const text = spec.replace(/^%/, '');
  if (/^[0-9]+$/.test(text)) return sh.parentJobs.find((j) => j.id === Number(text));
  return ['', '%', '+'].includes(text) ? sh.parentJobs.at(-1) : undefined;
}

function ownJobBySpec(sh: Shell, spec: string): Job | undefined {
  const text = spec.startsWith('%') ? spec.slice(1) : spec;
  const [now, before] = currentJobs(sh);
  if (text === '' || text === '%' || text === '+') return now;
  if (text === '-') return before ?? now;
  if (/^[0-9]+$/.test(text)) return findJob(sh, Number(text));
  if (text.startsWith('?')) return sh.jobs.findLast((j) => j.text.includes(text.slice(1)));
  return sh.jobs.findLast((j) => j.text.startsWith(text));
}

export function jobStatus(job: Job): number {
  return job.results.at(-1) ?? (job.signal ? 128 + signalNumber(job.signal) : 0);
}

function stateText(sh: Shell, job: Job, withPid: boolean): string {
  if (job.state === 'running') return 'Running';
  // bash shows the stop reason only in `jobs -l`.
  if (job.state === 'stopped')
    return describeSignal(sh.isBash && !withPid ? 'TSTP' : (job.signal ?? 'TSTP'));
  if (job.signal) return describeSignal(job.signal);
  const status = job.results.at(-1) ?? 0;
  if (status === 0) return 'Done';
  return sh.isBash ? `Exit ${status}` : `Done(${status})`;
}

/** One line of `jobs` output, without the newline. */
export function jobLine(sh: Shell, job: Job, withPid = false): string {
  const [now, before] = currentJobs(sh);
  const mark = job.id === now?.id ? '+' : job.id === before?.id ? '-' : ' ';
  const state = stateText(sh, job, withPid);
  if (sh.isBash) {
    const tail = job.state === 'running' && job.background ? ' &' : '';
    const head = `[${job.id}]${mark} `;
    if (!withPid) return `${head} ${state.padEnd(24)}${job.text}${tail}`;
    const [first, ...others] = processTexts(job, `${job.text}${tail}`);
    return [
      `${head}${String(job.pgid).padStart(5)} ${state.padEnd(24)}${first!}`,
      ...others.map(
        (text, i) => `${String(job.pids[i + 1]).padStart(10)}${' '.repeat(23)}| ${text}`,
      ),
    ].join('\n');
  }
  // Without job control, dash and ash show no command text for a job.
  const text = sh.has('monitor') ? job.text : job.pids.map(() => '').join(' | ');
  const head = sh.dialect === 'ash' ? `[${job.id}]${mark}  ` : `[${job.id}] ${mark} `;
  if (!withPid) return `${head}${state.padEnd(27)}${text}`;
  const [first, ...others] = processTexts(job, text);
  return [
    `${head}${job.pgid} ${state}`.padEnd(ASH_COLUMN) + first!,
    ...others.map((next, i) => `${`      ${job.pids[i + 1]!}`.padEnd(ASH_COLUMN)}| ${next}`),
  ].join('\n');
}

/** The column where ash prints a job's command text. */
const ASH_COLUMN = 33;

/** Splits a job's command text into one part per process, for the lines of `jobs -l`. */
function processTexts(job: Job, text: string): readonly string[] {
  const pieces = text.split(' | ');
  return pieces.length === job.pids.length ? pieces : [text];
}

/** Gives the terminal to a process group. */
export function* giveTerminal(sh: Shell, pgid: number): Sys<void> {
  if (sh.terminal === undefined) return;
  yield* sys.attempt(sys.tcsetpgrp(sh.terminal, pgid));
}

/** Waits for a foreground job, which may stop instead of exiting. */
export function* waitForeground(sh: Shell, id: number): Sys<number> {
  const controlled = sh.has('monitor');
  const modes =
    controlled && sh.terminal !== undefined ? yield* sys.tcgetattr(sh.terminal) : undefined;
  for (;;) {
    const job = findJob(sh, id)!;
    if (job.state !== 'running') break;
    const open = job.pids.find((_, i) => job.results[i] === undefined)!;
    sh.killedJobs.clear();
    const result = yield* waitOrQuit(sh, open, controlled);
    recordResult(sh, result);
    if (!sh.isBash) yield* mournProcess(sh, result);
  }
  const job = findJob(sh, id)!;
  // Restore the terminal settings if the job was killed or stopped, since it may have left raw mode on.
  const broken = job.state === 'stopped' || job.results.some((result) => (result ?? 0) > 128);
  if (modes && broken && sh.terminal !== undefined) {
    yield* giveTerminal(sh, sh.ownPgid);
    yield* sys.tcsetattr(sh.terminal, modes);
  }
  if (job.state === 'stopped') {
    // ash reports the stopped job at its next prompt, on the same line as the ^Z that the terminal echoed.
    const later = sh.dialect === 'ash' && sh.interactive;
    replaceJob(sh, { ...job, notified: !later, background: false });
    if (!later) yield* sh.stderr(`\n${jobLine(sh, job)}\n`);
    const status = 128 + signalNumber(job.signal ?? 'TSTP');
    if (sh.isBash && controlled && sh.loopDepth > 0) {
      // ^Z in a loop breaks out of all enclosing loops (bash `wait_for`, `breaking`).
      sh.brokenStatus = status;
      throw new LoopJump('break', sh.loopDepth);
    }
    return status;
  }
  const results = job.results.map((r) => r ?? 0);
  sh.pipeStatus = results;
  removeJob(sh, id);
  yield* mournJob(sh, job);
  if (sh.has('pipefail')) return results.findLast((r) => r !== 0) ?? 0;
  return results.at(-1)!;
}

/** Discards the rest of the command line after ^C ended the foreground command. ash runs an INT trap first. */
export function* abandonLine(sh: Shell): Sys<never> {
  const action = sh.traps.get('INT');
  yield* giveTerminal(sh, sh.ownPgid);
  sh.status = 128 + signalNumber('INT');
  if (action && !sh.isBash) yield* runTrap(sh, action);
  else yield* sh.stderr('\n');
  if (!action) {
    // The SIGINT has been handled. Discard it so that it doesn't affect the next command line.
    yield* takeSignals(sh);
    sh.pendingSignals = sh.pendingSignals.filter((signal) => signal !== 'INT');
  }
  throw new LineAbort(128 + signalNumber('INT'));
}

/** Prints the message that dash and ash show for each foreground process that a signal killed. */
export function* mournProcess(sh: Shell, result: WaitStatus): Sys<void> {
  const signal = result.termSignal;
  if (signal === undefined || signal === 'PIPE' || signal === 'INT') return;
  yield* sh.stderr(`${describeSignal(signal)}\n`);
}

/** Prints bash's message for a foreground command that was killed. */
export function* mournJob(sh: Shell, job: Job): Sys<void> {
  if (job.interrupted && sh.interactive && !sh.subshell) yield* abandonLine(sh);
  if (!sh.isBash || !job.signal || job.signal === 'PIPE' || job.signal === 'INT') return;
  const text = describeSignal(job.signal);
  if (sh.interactive || (job.signal === 'TERM' && !job.background)) {
    yield* sh.stderr(`${text}\n`);
    return;
  }
  const pid = String(job.pids.at(-1)).padStart(5);
  yield* sh.stderr(`${sh.prefix(undefined)}${pid} ${text.padEnd(23)} ${job.text}\n`);
}

/** Reports background jobs killed by a signal other than INT, TERM or PIPE, as bash does in a script. */
export function* mournBackground(sh: Shell): Sys<void> {
  if (!sh.isBash || sh.interactive) return;
  for (const job of sh.jobs) {
    if (job.state !== 'done' || !job.background || !job.signal || job.notified) continue;
    if (!['INT', 'TERM', 'PIPE'].includes(job.signal)) yield* mournJob(sh, job);
    replaceJob(sh, { ...job, notified: true });
  }
  sweepJobs(sh);
}

/** Prints job notifications before a prompt and removes finished jobs from the table. */
export function* notifyJobs(sh: Shell): Sys<void> {
  yield* reap(sh);
  for (const job of Array.from(sh.jobs)) {
    if (job.notified || job.state === 'running' || sh.killedJobs.has(job.id)) continue;
    const gap = sh.isBash && job.state === 'stopped' ? '\n' : '';
    yield* sh.stderr(`${gap}${jobLine(sh, job)}\n`);
    replaceJob(sh, { ...findJob(sh, job.id)!, notified: true });
  }
  sh.killedJobs.clear();
  sweepJobs(sh);
}

/** Removes finished jobs that have been reported. `wait` can still get their exit statuses. */
export function sweepJobs(sh: Shell): void {
  for (const job of sh.jobs) {
    if (job.state !== 'done' || !job.notified) continue;
    job.pids.forEach((pid, i) => sh.finished.set(pid, job.results[i] ?? 0));
  }
  sh.jobs = sh.jobs.filter((j) => j.state !== 'done' || !j.notified);
}

/** Waits for one background job to end (`wait %1`, `wait PID`). */
export function* waitForJob(sh: Shell, id: number): Sys<number> {
  for (;;) {
    const job = findJob(sh, id);
    if (!job) return 127;
    if (job.state !== 'running') break;
    const open = job.pids.find((_, i) => job.results[i] === undefined)!;
    const result = yield* sys.waitpid(open, sh.has('monitor'));
    recordResult(sh, result);
    if (result.exitCode === undefined && result.termSignal === undefined) return statusOf(result);
  }
  const job = findJob(sh, id)!;
  return jobStatus(job);
}
