/** Where httpd writes what it has to say, and how its error log looks (`server/log.c`). */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { httpDate } from '../http-server.ts';
import type { Visit } from './visit.ts';

const STREAMS: Readonly<Record<string, number>> = {
  '/proc/self/fd/1': 1,
  '/dev/stdout': 1,
  '/proc/self/fd/2': 2,
  '/dev/stderr': 2,
};

/** Opens a log for appending; undefined where that cannot be. */
export function* openLog(path: string): Sys<number | undefined> {
  if (Object.hasOwn(STREAMS, path)) return STREAMS[path];
  const fd = yield* sys.attempt(sys.open(path, { write: true, append: true, create: true }, 0o644));
  return fd instanceof SysError ? undefined : fd;
}

export interface Remark {
  readonly module: string;
  readonly text: string;
  readonly level?: 'notice' | 'warn' | 'error' | 'alert';
  /** Behind the number of the process. */
  readonly thread?: string;
}

export function* writeRemark(fd: number, { module, text, level, thread }: Remark): Sys<void> {
  const { unixUs } = yield* sys.clock();
  const pid = yield* sys.getpid();
  const at = new Date(Math.floor(unixUs / 1000));
  const [day = '', date = '', month = ''] = httpDate(unixUs).replace(',', '').split(' ');
  const time = `${at.toISOString().slice(11, 19)}.${String(unixUs % 1_000_000).padStart(6, '0')}`;
  const stamp = `${day} ${month} ${date} ${time} ${at.getUTCFullYear()}`;
  const where = `[${module}:${level ?? 'notice'}] [pid ${pid}${thread ?? ':tid 1'}]`;
  yield* sys.write(fd, `[${stamp}] ${where} ${text}\n`);
}

/** Of a request; `cause` stands before the client, as the system's errors do. */
export function* logError(
  visit: Visit,
  module: string,
  text: string,
  cause = '',
  level: Remark['level'] = 'error',
): Sys<void> {
  const { peer } = visit.request;
  const fd = visit.running.logs[visit.server.errorLog] ?? 2;
  const client = `[client ${peer.address}:${peer.port}]`;
  yield* writeRemark(fd, { module, level, text: `${cause}${client} ${text}` });
}

/** What it says of a server without `ServerName`. */
export function* nameRemark(program: string): Sys<string> {
  const { interfaces } = yield* sys.netinfo();
  const own = interfaces
    .flatMap((entry) => entry.addresses)
    .at(-1)
    ?.replace(/\/.*/, '');
  const name = `Could not reliably determine the server's fully qualified domain name, using ${own}`;
  const hint = "Set the 'ServerName' directive globally to suppress this message";
  return `AH00558: ${program}: ${name}. ${hint}\n`;
}
