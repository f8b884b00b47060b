/**
 * A tunnel that runs in a container and relays connections to or from the backend (../lines.ts). HTTP/2
 * multiplexes them all over this program's stdin and stdout.
 *
 *   lines.mjs call              connects to the addresses that the backend names
 *   lines.mjs answer PORT       relays connections on that port to the backend
 *   lines.mjs lead PORT SOCKET  no backend: forwards connections on that port to a Unix socket
 */
import http2 from 'node:http2';
import net from 'node:net';
import { Duplex } from 'node:stream';
import { SETTINGS, asSocket, join } from './ends.mjs';

const LISTEN_AGAIN_MS = 50;
/** Listens on a port, retrying on errors because an earlier program may still be releasing the port. */
function listen(port, take, ready) {
  const server = net.createServer({ allowHalfOpen: true }, take);
  const open = () => server.listen(Number(port), '0.0.0.0');
  server.on('error', () => setTimeout(open, LISTEN_AGAIN_MS));
  server.on('listening', ready);
  open();
}

const [task, port, socket] = process.argv.slice(2);
const backend = () => {
  // When the backend disconnects, exit immediately to close the ports that were opened for it.
  process.stdin.on('end', () => process.exit());
  const stream = Duplex.from({ readable: process.stdin, writable: process.stdout });
  stream.on('error', () => undefined).on('close', () => process.exit());
  return asSocket(stream);
};

if (task === 'call') {
  const server = http2.createServer(SETTINGS);
  server.on('stream', (stream, { ':path': path }) => {
    const [, host, number] = path.split('/');
    stream.respond();
    join(stream, net.connect({ host, port: Number(number), allowHalfOpen: true }));
  });
  server.emit('connection', backend());
} else if (task === 'answer') {
  const session = http2.connect('http://backend', { ...SETTINGS, createConnection: backend });
  session.on('error', () => process.exit());
  const ask = (path) => session.request({ ':method': 'POST', ':path': path });
  const ready = () => ask('/ready').end();
  listen(port, (line) => join(ask('/line'), line), ready);
} else {
  const lead = (line) => join(line, net.connect({ path: socket, allowHalfOpen: true }));
  listen(port, lead, () => undefined);
}
