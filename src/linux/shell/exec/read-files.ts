/** Files that a shell reads itself: scripts and the user database. */
import { readBytes } from '../raw-bytes.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';

/** True if a file looks binary. bash and dash check the first line before treating a file as a script. */
export function isBinary(head: string): boolean {
  return head.startsWith('\x7fELF') || head.split('\n', 1)[0]!.includes('\0');
}

export function* readScript(path: string): Sys<string | undefined | SysError> {
  return yield* sys.attempt(function* () {
    if ((yield* sys.stat(path)).type === 'dir') return undefined;
    return readBytes(yield* sys.readFile(path));
  });
}

/** Reads the fields of each line of /etc/passwd; empty if it cannot be read. */
export function* passwdRows(): Sys<readonly (readonly string[])[]> {
  const text = yield* sys.attempt(sys.readText('/etc/passwd'));
  return text instanceof SysError ? [] : text.split('\n').map((line) => line.split(':'));
}
