/**
 * WebSocket heartbeats. A laptop that goes to sleep doesn't close its connections, and a proxy drops
 * connections that are idle for a minute. So each page is pinged as in RFC 6455, and browsers reply
 * automatically.
 */
import type { FastifyInstance } from 'fastify';
import type { WebSocket } from 'ws';

const PING_MS = 30_000;
/**
 * Number of unanswered pings before the socket is closed. More than one is allowed, because a ping may be
 * queued behind a lot of data that the page has to read first.
 */
const UNANSWERED_MAX = 2;
/** Time for the page to finish the closing handshake when the backend shuts down. */
const GOODBYE_MS = 1000;

export function keepAlive(socket: WebSocket): void {
  let unanswered = 0;
  const timer = setInterval(() => {
    if (unanswered++ < UNANSWERED_MAX) socket.ping();
    else socket.terminate();
  }, PING_MS);
  socket.on('pong', () => (unanswered = 0));
  socket.on('close', () => clearInterval(timer));
}

/** Closes all WebSockets, without waiting for pages that don't respond, such as those on a sleeping laptop. */
export function partWithAll(this: FastifyInstance, done: () => void): void {
  const { clients } = this.websocketServer;
  for (const client of clients) client.close(1001);
  setTimeout(() => clients.forEach((client) => client.terminate()), GOODBYE_MS).unref();
  this.websocketServer.close();
  done();
}
