/** The `exec "$@"` with which the entry script of an image ends, and what its shell says if that fails. */
import { SysError, sys, type ProcessStart, type Sys } from '../../linux/kernel';
import { which } from './which';

export interface LastLine {
  readonly script: string;
  readonly line: number;
  readonly shell: 'ash' | 'bash';
}

export const inBash = (line: number): LastLine => ({
  ...{ script: '/usr/local/bin/docker-entrypoint.sh', line, shell: 'bash' },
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
  let text = `line ${line}: ${command}: `;
  if (errno !== 'ENOENT') text += 'Permission denied';
  else if (shell === 'ash') text += 'not found';
  else if (path === undefined) text = `line ${line}: exec: ${command}: not found`;
  else if (yield* sys.exists(path)) text += 'cannot execute: required file not found';
  else text += 'No such file or directory';
  yield* sys.write(2, `${script}: ${shell === 'ash' ? 'exec: ' : ''}${text}\n`);
  return errno === 'ENOENT' ? 127 : 126;
}
