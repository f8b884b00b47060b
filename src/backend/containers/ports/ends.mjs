/** What both ends of a line need (lines.mjs in a container, ../lines.ts in the backend). */
import { randomUUID } from 'node:crypto';
import { connect, createServer } from 'node:net';

/** Bytes of a connection on their way that nobody has read yet; and megabytes of all, beyond which it refuses more. */
export const SETTINGS = { settings: { initialWindowSize: 1 << 20 }, maxSessionMemory: 1000 };

/** What one end sends comes out of the other, to its end; an end that breaks takes the other with it. */
export function join(one, other) {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ]) {
    from.pipe(to);
    from.on('error', () => to.destroy());
    from.on('close', () => {
      // After a good end, the other may still be sending its last, and goes by itself.
      if (!from.readableEnded || !from.writableFinished) to.end(() => to.destroy());
    });
  }
}

/**
 * The same stream as a socket of the kernel's: while it closes, Node.js's HTTP/2 over any other may end the process
 * by an assertion of its own.
 */
export function asSocket(stream) {
  const name = `\0drydock-${randomUUID()}`;
  const listener = createServer({ allowHalfOpen: true }, (end) => {
    listener.close();
    join(end, stream);
  });
  listener.listen(name);
  return connect({ path: name, allowHalfOpen: true });
}
