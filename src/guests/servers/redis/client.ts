/** Asks a redis-server from another program. */
import { SysError, sys, type Sys } from '../../../linux/kernel/index.ts';
import { bytesOfText, textOfBytes } from '../socket-server.ts';
import { requestOf } from './protocol.ts';

/** The server's reply as it came; undefined when the connection is gone. */
export function* askRedis(fd: number, words: readonly string[]): Sys<string | undefined> {
  const reply = yield* sys.attemptExcept(function* () {
    yield* sys.write(fd, bytesOfText(requestOf(words)));
    let reply = '';
    while (!isWhole(reply)) {
      const bytes = yield* sys.read(fd);
      if (bytes.length === 0) return undefined;
      reply += textOfBytes(bytes);
    }
    return reply;
  }, 'EINTR');
  return reply instanceof SysError ? undefined : reply;
}

/** Of one value, not of a list. */
function isWhole(reply: string): boolean {
  const end = reply.indexOf('\r\n');
  if (end < 0) return false;
  const size = reply.startsWith('$') ? Number(reply.slice(1, end)) : -1;
  return size < 0 || reply.length >= end + 2 + size + 2;
}

/** The text of a bulk string; undefined for none. */
export function bulkText(reply: string): string | undefined {
  if (!reply.startsWith('$') || reply.startsWith('$-1')) return undefined;
  return reply.slice(reply.indexOf('\r\n') + 2, -2);
}
