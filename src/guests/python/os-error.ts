/** OSError and its kin from errno (`Objects/exceptions.c`, PEP 3151). */
import { errnoText, type Errno, type SysError } from '../../linux/kernel/index.ts';
import { ERRNO_NUMBERS } from '../interpreter/errno-numbers.ts';
import { exceptionType, makeException } from './classes.ts';
import type { PyObject, Value } from './values.ts';

const CLASSES: Partial<Record<Errno, string>> = {
  EACCES: 'PermissionError',
  EPERM: 'PermissionError',
  ENOENT: 'FileNotFoundError',
  EEXIST: 'FileExistsError',
  EISDIR: 'IsADirectoryError',
  ENOTDIR: 'NotADirectoryError',
  EPIPE: 'BrokenPipeError',
  ECONNREFUSED: 'ConnectionRefusedError',
  ECONNRESET: 'ConnectionResetError',
  ECHILD: 'ChildProcessError',
  ESRCH: 'ProcessLookupError',
  ETIMEDOUT: 'TimeoutError',
  EAGAIN: 'BlockingIOError',
};
export function osError(errno: Errno, path?: Value, otherPath?: Value): PyObject {
  const number = ERRNO_NUMBERS[errno] ?? 5;
  const made = makeException(exceptionType(CLASSES[errno] ?? 'OSError'), number, errnoText(errno));
  made.names.set('errno', number);
  made.names.set('strerror', errnoText(errno));
  made.names.set('filename', path ?? null);
  made.names.set('filename2', otherPath ?? null);
  return made;
}

/** The text of the OSError for a failed call. */
export const osErrorText = ({ errno, failed }: SysError): string =>
  `[Errno ${ERRNO_NUMBERS[errno] ?? 5}] ${errnoText(errno)}${failed ? `: '${failed.path}'` : ''}`;
