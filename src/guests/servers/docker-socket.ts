/** What the engine says to a program whose container has its socket mounted. */
import { HttpReader } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { SysError, sys, type Errno, type Sys } from '../../linux/kernel/index.ts';

export const DOCKER_SOCKET = '/var/run/docker.sock';

/** The body of the answer, or why there is none. */
export function* askDocker(
  path: string,
  method = 'GET',
  socket = DOCKER_SOCKET,
): Sys<{ readonly text: string } | Errno> {
  const text = yield* sys.attemptExcept(function* () {
    const fd = yield* sys.connectUnix(socket);
    yield* sys.write(
      fd,
      `${method} ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`,
    );
    const reader = new HttpReader('answer');
    let text = '';
    while (!reader.done) {
      // In a coroutine, this lets the server go on while a manager without a leader is slow to answer.
      const polled = yield* sys.attempt(sys.poll([{ fd, read: true }]));
      if (polled instanceof SysError) {
        yield* sys.close(fd);
        throw polled;
      }
      const bytes = yield* sys.read(fd);
      if (bytes.length === 0) break;
      text += decodeUtf8(reader.feed(bytes));
    }
    yield* sys.close(fd);
    return text.trim();
  }, 'EINTR');
  return text instanceof SysError ? text.errno : { text };
}
