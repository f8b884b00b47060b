/** Commands of entrypoint scripts, including the final `exec "$@"` and its error messages. */
import {
  SysError,
  signalNumber,
  sys,
  type ProcessStart,
  type Sys,
} from '../../linux/kernel/index.ts';
import { which } from './which.ts';

type Argv = readonly string[];

export interface LastLine {
  readonly script: string;
  readonly line: number;
  /** `sh` is BusyBox's shell on Alpine, and dash elsewhere. */
  readonly shell: 'sh' | 'bash';
}

export const inBash = (line: number): LastLine => ({
  script: '/usr/local/bin/docker-entrypoint.sh',
  line,
  shell: 'bash',
});

export function* lastExec(
  { script, line, shell }: LastLine,
  args: readonly string[],
  env: ProcessStart['env'],
): Sys<number> {
  const [command = ''] = args;
  const path = yield* which(command, env['PATH'] ?? '');
  const failed = path === undefined ? undefined : yield* sys.attempt(sys.exec(path, args, env));
  const errno = failed instanceof SysError ? failed.errno : 'ENOENT';
  // A file without `#!` is a script to every shell.
  if (errno === 'ENOEXEC') return yield* sys.exec('/bin/sh', ['sh', path!, ...args.slice(1)], env);
  yield* sys.evidence({ kind: 'exec-failed', argv: args });
  let text = `line ${line}: ${command}: `;
  if (shell === 'sh')
    text = (yield* sys.exists('/bin/busybox')) ? `exec: ${text}` : `${line}: exec: ${command}: `;
  if (errno !== 'ENOENT') text += 'Permission denied';
  else if (shell === 'sh') text += 'not found';
  else if (path === undefined) text = `line ${line}: exec: ${command}: not found`;
  else if (yield* sys.exists(path)) text += 'cannot execute: required file not found';
  else text += 'No such file or directory';
  yield* sys.write(2, `${script}: ${text}\n`);
  return errno === 'ENOENT' ? 127 : 126;
}

export function* spawn(start: ProcessStart, argv: Argv, isLoud = true, input = 0): Sys<number> {
  const path = yield* which(argv[0]!, start.env['PATH'] ?? '');
  const silent = isLoud ? undefined : yield* sys.open('/dev/null', { write: true });
  const fds = [0, 1, 2].map((fd) => [fd, fd === 0 ? input : (silent ?? fd)] as const);
  try {
    return yield* sys.spawn({ path: path ?? argv[0]!, argv, env: start.env, fds });
  } finally {
    if (silent !== undefined) yield* sys.close(silent);
  }
}

export function* run(start: ProcessStart, argv: Argv, isLoud = true, input = 0): Sys<number> {
  const pid = yield* sys.attempt(spawn(start, argv, isLoud, input));
  return pid instanceof SysError ? 127 : yield* exitCodeOf(pid);
}

/** Waits for a child, and returns its status as a shell reports it. */
export function* exitCodeOf(pid: number): Sys<number> {
  const { exitCode, termSignal } = yield* sys.waitpid(pid);
  return exitCode ?? 128 + signalNumber(termSignal!);
}
