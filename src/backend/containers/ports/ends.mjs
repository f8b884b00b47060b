/** Code shared by both ends of the tunnel (lines.mjs in a container, ../lines.ts in the backend). */
import { randomUUID } from 'node:crypto';
import { connect, createServer } from 'node:net';

/**
 * The flow control window per connection, in bytes, and the memory limit for all connections, in megabytes,
 * beyond which new ones are refused.
 */
export const SETTINGS = { settings: { initialWindowSize: 1 << 20 }, maxSessionMemory: 1000 };

/** Pipes two streams into each other, including end of stream. If one breaks, the other is closed too. */
export function join(one, other) {
  for (const [from, to] of [
    [one, other],
    [other, one],
  ]) {
    from.pipe(to);
    from.on('error', () => to.destroy());
    from.on('close', () => {
      // After a clean close, the other stream may still be sending its last data, and will close by itself.
      if (!from.readableEnded || !from.writableFinished) to.end(() => to.destroy());
    });
  }
}

/**
 * Wraps a stream in a real kernel socket. Over any other kind of stream, Node.js's HTTP/2 may abort the
 * process with an internal assertion while closing.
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
