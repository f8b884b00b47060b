/** nginx's log files, and times as its error log has them. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';

export const ERROR_LOG = '/var/log/nginx/error.log';
export const APPEND = Object.freeze({ write: true, append: true, create: true });

/** Opens a log for appending; its fallback is a standard stream. */
export function* openLog(path: string, fallback: number): Sys<number> {
  const fd = yield* sys.attempt(sys.open(path, APPEND, 0o644));
  return fd instanceof SysError ? fallback : fd;
}

export function errorTime(unixUs: number): string {
  const iso = new Date(Math.floor(unixUs / 1000)).toISOString();
  return `${iso.slice(0, 10).replace(/-/g, '/')} ${iso.slice(11, 19)}`;
}

/** Appends one line to an error log. */
export function* logLine(file: string, level: string, text: string): Sys<void> {
  const pid = yield* sys.getpid();
  const { unixUs } = yield* sys.clock();
  const log = yield* openLog(file, 2);
  yield* sys.attempt(sys.write(log, `${errorTime(unixUs)} [${level}] ${pid}#${pid}: ${text}\n`));
  if (log !== 2) yield* sys.close(log);
}

/** Startup messages go to both the error log and stderr, so `docker logs` shows them twice. */
export function* report(level: string, text: string): Sys<void> {
  yield* logLine(ERROR_LOG, level, text);
  yield* sys.write(2, `nginx: [${level}] ${text}\n`);
}
