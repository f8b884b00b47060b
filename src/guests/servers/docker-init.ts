/**
 * docker-init, process 1 of `docker run --init`: tini. Starts the command, hands on the signals that it
 * gets, reaps what is orphaned, and ends as the command did.
 */
import {
  errnoText,
  signalNumber,
  sys,
  SysError,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import type { Signal } from '../../linux/kernel/index.ts';

const FORWARDED: readonly Signal[] = [
  'HUP',
  'INT',
  'QUIT',
  'USR1',
  'USR2',
  'ALRM',
  'TERM',
  'CONT',
  'WINCH',
];
/** A shell's code for "not found". */
const NOT_FOUND = 127;

export function* dockerInit(start: ProcessStart): Sys<number> {
  const words = start.argv.slice(1);
  // tini's own options (-g, -s, -v) change nothing that shows here.
  const first = words.findIndex((word, i) => !word.startsWith('-') || words[i - 1] === '--');
  const command = first < 0 ? [] : words.slice(first);
  const resumed = start.resume as number | undefined;
  const child = resumed ?? (yield* begin(command, start.env));
  if (child === undefined) {
    yield* sys.evidence({ kind: 'exec-failed', argv: command });
    return NOT_FOUND;
  }
  // A copy goes on behind the checkpoint.
  for (let first = resumed !== undefined; ; first = false) {
    if (!first) yield* sys.checkpoint(child);
    const status = yield* sys.attempt(sys.waitpid(-1), 'EINTR');
    if (status instanceof SysError) {
      for (const signal of yield* sys.sigpending()) yield* hand(signal, child);
    } else {
      if (status?.pid !== child) continue;
      if (status.termSignal) return 128 + signalNumber(status.termSignal);
      return status.exitCode ?? 0;
    }
  }
}

function* begin(
  command: readonly string[],
  env: Readonly<Record<string, string>>,
): Sys<number | undefined> {
  const name = command[0] ?? '';
  for (const signal of FORWARDED) yield* sys.sigaction(signal, 'catch');
  const folders = name.includes('/') ? [''] : (env['PATH'] ?? '').split(':').map((f) => `${f}/`);
  let reason = errnoText('ENOENT');
  for (const folder of folders) {
    const child = yield* sys.attempt(function* () {
      const fds = [0, 1, 2].map((fd) => [fd, fd] as const);
      const path = `${folder}${name}`;
      const pid = yield* sys.spawn({ path, argv: command, env, fds, pgid: 0 });
      if (yield* sys.isatty(0)) yield* sys.tcsetpgrp(0, pid);
      return pid;
    });
    if (!(child instanceof SysError)) return child;
    if (child.errno !== 'ENOENT') reason = errnoText(child.errno);
  }
  yield* sys.write(2, `[FATAL tini (${yield* sys.getpid()})] exec ${name} failed: ${reason}\n`);
  return undefined;
}

function* hand(signal: Signal, child: number): Sys<void> {
  // It has just ended.
  yield* sys.attempt(sys.kill(child, signal));
}
