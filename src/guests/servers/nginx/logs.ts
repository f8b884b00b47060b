/** nginx's log files, and times as its error log has them. */
import { SysError, sys, type Sys } from '../../../linux/kernel';

export const ERROR_LOG = '/var/log/nginx/error.log';

/** Opens a log for appending; its fallback is a standard stream. */
export function* openLog(path: string, fallback: number): Sys<number> {
  const fd = yield* sys.attempt(sys.open(path, { write: true, append: true, create: true }, 0o644));
  return fd instanceof SysError ? fallback : fd;
}

export function errorTime(unixUs: number): string {
  const iso = new Date(Math.floor(unixUs / 1000)).toISOString();
  return `${iso.slice(0, 10).replace(/-/g, '/')} ${iso.slice(11, 19)}`;
}
