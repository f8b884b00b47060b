/** Files that a shell reads itself: scripts and the table of users. */
import { readBytes } from '../raw-bytes';
import { sys, SysError, type Sys } from '../../kernel';

/** The text of a script, or why it cannot be read; undefined for a directory. */
/** bash and dash look at the first line before they take a file for a script. */
export function isBinary(head: string): boolean {
  return head.startsWith('\x7fELF') || head.split('\n', 1)[0]!.includes('\0');
}

export function* readScript(path: string): Sys<string | undefined | SysError> {
  return yield* sys.attempt(function* () {
    if ((yield* sys.stat(path)).type === 'dir') return undefined;
    return readBytes(yield* sys.readFile(path));
  });
}

/** The fields of each line of /etc/passwd; none where it cannot be read. */
export function* passwdRows(): Sys<readonly (readonly string[])[]> {
  const text = yield* sys.attempt(sys.readText('/etc/passwd'));
  return text instanceof SysError ? [] : text.split('\n').map((line) => line.split(':'));
}
