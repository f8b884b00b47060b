/** Lookup of a container's command, with runc's error messages for one that cannot run. */
import type { FatalReason, ApiError } from '../../../api/index.ts';
import { errnoWords } from '../errno-words.ts';
import {
  attempt,
  SysError,
  type Errno,
  type Kernel,
  type MountNamespace,
} from '../../../linux/kernel/index.ts';

export interface CommandFailure {
  /** runc's part of the error message, without the "OCI runtime ..." prefix and the ": unknown" suffix. */
  readonly reason: string;
  readonly exitCode: 126 | 127 | 128;
  readonly evidence?: FatalReason;
}

/** Returns the full path of an executable in the container, or the reason there is none. */
export function findCommand(
  kernel: Kernel,
  namespace: MountNamespace,
  command: string,
  env: Readonly<Record<string, string>>,
  cwd: string,
  /** Extra error text for a command that is a directory. */
  folderWords = '',
): string | CommandFailure {
  const quoted = `exec: ${JSON.stringify(command)}`;
  if (command.includes('/')) {
    const path = command.startsWith('/') ? command : `${cwd.replace(/\/$/, '')}/${command}`;
    const found = probe(kernel, namespace, path);
    if (found === 'ok') return path;
    if (found === 'folder')
      return { reason: `${quoted}: ${folderWords}permission denied`, exitCode: 126 };
    if (found === 'denied') return { reason: `${quoted}: permission denied`, exitCode: 126 };
    const words = `${quoted}: stat ${command}: ${errnoWords(found)}`;
    return { reason: words, exitCode: found === 'ENOENT' ? 127 : 126 };
  }
  let denied = false;
  if (command === '')
    return { reason: `${quoted}: executable file not found in $PATH`, exitCode: 127 };
  for (const folder of (env['PATH'] ?? '').split(':')) {
    const path = `${folder === '' ? '.' : folder}/${command}`;
    const found = probe(kernel, namespace, path);
    if (found === 'ok') return path;
    denied ||= found === 'denied' || found === 'folder';
  }
  if (denied) return { reason: `${quoted}: permission denied`, exitCode: 126 };
  return { reason: `${quoted}: executable file not found in $PATH`, exitCode: 127 };
}

function probe(
  kernel: Kernel,
  namespace: MountNamespace,
  path: string,
): 'ok' | 'denied' | 'folder' | Errno {
  const place = attempt(() => kernel.find(path, namespace));
  if (place instanceof SysError) return place.errno;
  const { inode } = place;
  if (inode.type === 'dir') return 'folder';
  return (inode.fs.stat(inode).mode & 0o111) === 0 || place.mount.options.includes('noexec')
    ? 'denied'
    : 'ok';
}

/** The error that `start` returns when runc cannot start the command. */
export function startFailure(failure: CommandFailure): ApiError {
  const where = 'failed to create shim task: OCI runtime create failed: runc create failed';
  const message = `${where}: unable to start container process: ${failure.reason}: unknown`;
  return { status: failure.exitCode === 128 ? 500 : 400, message, evidence: failure.evidence };
}

/**
 * The error for an exec that fails to start. It is written to the exec's output stream or, for a detached
 * exec, returned in the response.
 */
export function execFailure(failure: CommandFailure): string {
  const where = 'OCI runtime exec failed: exec failed: unable to start container process';
  return `${where}: ${failure.reason}: unknown`;
}

/** As in Go, the last duplicate of a name wins. */
export function environmentOf(entries: readonly string[]): Record<string, string> {
  const env: Record<string, string> = {};
  for (const entry of entries) {
    const mark = entry.indexOf('=');
    if (mark > 0) env[entry.slice(0, mark)] = entry.slice(mark + 1);
  }
  return env;
}
