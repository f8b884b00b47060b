/** Failed system calls as Node reports them (libuv's words). */
import { sys, SysError, type Errno, type Sys } from '../../../linux/kernel/index.ts';
import { ERRNO_NUMBERS } from '../../interpreter/errno-numbers.ts';
import { Fault } from '../fault.ts';
import { placeIn } from '../node-lines.ts';
import type { Vm } from '../vm.ts';

const WORDS: Readonly<Partial<Record<Errno, string>>> = {
  E2BIG: 'argument list too long',
  EACCES: 'permission denied',
  EADDRINUSE: 'address already in use',
  EADDRNOTAVAIL: 'address not available',
  EBADF: 'bad file descriptor',
  EBUSY: 'resource busy or locked',
  ECONNREFUSED: 'connection refused',
  ECONNRESET: 'connection reset by peer',
  EEXIST: 'file already exists',
  EFBIG: 'file too large',
  EINVAL: 'invalid argument',
  EIO: 'i/o error',
  EISDIR: 'illegal operation on a directory',
  ELOOP: 'too many symbolic links encountered',
  EMFILE: 'too many open files',
  ENAMETOOLONG: 'name too long',
  ENOENT: 'no such file or directory',
  ENOMEM: 'not enough memory',
  ENOSPC: 'no space left on device',
  ENOTDIR: 'not a directory',
  ENOTEMPTY: 'directory not empty',
  EPERM: 'operation not permitted',
  EPIPE: 'broken pipe',
  EROFS: 'read-only file system',
  ESRCH: 'no such process',
  ETXTBSY: 'text file is busy',
  EXDEV: 'cross-device link not permitted',
};

/** Node's message for a failed call on a path. */
export const pathErrorText = ({ errno, failed }: SysError): string =>
  `${errno}: ${WORDS[errno] ?? errno.toLowerCase()}, ${failed?.call} '${failed?.path}'`;

/** A call that fails where nobody has said what it was for. */
export const failedCall = ({ errno }: SysError): Fault =>
  new Fault('Error', `${errno}: ${WORDS[errno] ?? errno.toLowerCase()}`, undefined, {
    errno: -(ERRNO_NUMBERS[errno] ?? 1),
    code: errno,
  });

/** Functions of `internal/fs/sync` that are a line of the trace of their own, by version. */
const DIRECT: ReadonlySet<string> = new Set(['open', 'stat', 'unlink', 'access', 'copyfile']);

/** Makes a call on files; what fails becomes the program's exception. */
export function* attempt<T>(
  vm: Vm,
  syscall: string,
  paths: readonly string[],
  make: () => Sys<T>,
  /** It reads a whole text, which newer versions do in one call. */
  isText = false,
): Sys<T> {
  const result = yield* sys.attempt(vm.wait(make));
  if (!(result instanceof SysError)) return result;
  const { errno } = result;
  const [path, dest] = paths;
  const about = paths.length === 0 ? '' : ` ${paths.map((each) => `'${each}'`).join(' -> ')}`;
  const name = syscall === 'copyfile' ? 'copyFile' : syscall;
  const place = DIRECT.has(syscall) ? placeIn(vm.lines, name) : undefined;
  throw new Fault(
    'Error',
    `${errno}: ${WORDS[errno] ?? errno.toLowerCase()}, ${syscall}${about}`,
    undefined,
    {
      errno: -(ERRNO_NUMBERS[errno] ?? 1),
      code: errno,
      syscall,
      ...(path === undefined ? {} : { path }),
      ...(dest === undefined ? {} : { dest }),
    },
    isText ? vm.lines.readText : place === undefined ? [] : [`Object.${name} (${place})`],
    vm.lines.places[isText ? '!text' : syscall === 'open' ? '!open' : '!file'],
  );
}

/** "read ECONNRESET" */
export const streamFault = (errno: Errno, syscall: 'read' | 'write'): Fault =>
  new Fault(
    'Error',
    `${syscall} ${errno}`,
    undefined,
    { errno: -(ERRNO_NUMBERS[errno] ?? 1), code: errno, syscall },
    [
      syscall === 'read'
        ? 'TCP.onStreamRead (node:internal/stream_base_commons:217:20)'
        : 'afterWriteDispatched (node:internal/stream_base_commons:160:15)',
    ],
  );

/** "connect ECONNREFUSED 127.0.0.1:80". A Unix socket has no port. */
export function networkFault(
  vm: Vm,
  errno: Errno,
  syscall: string,
  address: string,
  port?: number,
): Fault {
  const isListen = syscall === 'listen';
  const words = isListen ? `: ${WORDS[errno] ?? errno}` : '';
  const { places } = vm.lines;
  const above = isListen
    ? [
        `Server.setupListenHandle [as _listen2] (${places['setupListenHandle']!})`,
        `listenInCluster (${places['listenInCluster']!})`,
        `Server.listen (${places['listen']!})`,
      ]
    : [`TCPConnectWrap.afterConnect [as oncomplete] (${places['afterConnect']!})`];
  return new Fault(
    'Error',
    `${syscall} ${errno}${words} ${address}${port === undefined ? '' : `:${port}`}`,
    undefined,
    {
      ...(isListen ? { code: errno } : {}),
      errno: -(ERRNO_NUMBERS[errno] ?? 1),
      code: errno,
      syscall,
      address,
      ...(port === undefined ? {} : { port }),
    },
    above,
  );
}
