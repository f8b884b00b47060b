/** Reading of user-specified files, with Go's error messages. */
import { decodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type Sys } from '../../linux/kernel/index.ts';
import { CliError } from './errors.ts';

/** Reads a user-specified file as text, or throws Go's error message. */
export function* readUserFile(path: string): Sys<string> {
  return decodeUtf8(yield* readUserBytes(path));
}

/** Reads a user-specified file as bytes, or throws Go's error message. */
export function* readUserBytes(path: string): Sys<Uint8Array> {
  const found = yield* sys.attempt(sys.readFile(path));
  if (found instanceof SysError) throw new CliError(`open ${path}: ${errnoText(found)}`);
  return found;
}

/** Go's message for a failed system call. */
export function errnoText(error: SysError): string {
  const texts: Partial<Record<SysError['errno'], string>> = {
    ENOENT: 'no such file or directory',
    EACCES: 'permission denied',
    EISDIR: 'is a directory',
    ENOTDIR: 'not a directory',
  };
  return texts[error.errno] ?? error.errno;
}

/** Formats an error like Go's `fs.PathError`. */
export function pathErrorText(error: SysError): string {
  const { failed } = error;
  const subject = failed ? `${failed.call.replace('readdir', 'open')} ${failed.path}: ` : '';
  return subject + errnoText(error);
}
