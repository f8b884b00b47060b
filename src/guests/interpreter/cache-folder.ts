/** The check of a tool's cache folder, which fails for a user without a home directory. */
import { SysError, sys, type Errno, type Sys } from '../../linux/kernel/index.ts';

export interface Unwritable {
  /** The first directory that can't be created or written. */
  readonly path: string;
  readonly errno: Errno;
}

/** Says why `mkdir -p folder` or a write there would fail, without creating anything. */
export function* unwritable(folder: string): Sys<Unwritable | undefined> {
  let path = folder.replace(/\/+/g, '/');
  for (let at = path; ; at = at.replace(/\/?[^/]*$/, '') || (at.startsWith('/') ? '/' : '.')) {
    const error = yield* sys.attempt(sys.access(at, { write: true }));
    if (!(error instanceof SysError)) return undefined;
    if (error.errno !== 'ENOENT' || /^[./]$/.test(at)) return { path, errno: error.errno };
    path = at;
  }
}
