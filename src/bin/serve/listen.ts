/** The listeners of a served cluster: one HTTP server per node, on the loopback interface by default. */
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import { NO_BYTES, decodeUtf8 } from '../../lib/base/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import { bridgeRequest, bridgeUpgrade, spokenPath, type Surroundings } from './bridge.ts';
import { serveControl } from './control.ts';
import { objection } from './guard.ts';

/** Listens for one node, on a port or a socket path. Rejects if the port is in use. */
export async function listen(
  host: SimulatedHost,
  node: string,
  at: number | string,
  around?: Surroundings,
  address = '127.0.0.1',
): Promise<Server> {
  const own = await versionOf(host, node);
  // Browsers can't reach a Unix socket, so only TCP requests need the cross-site check.
  const refusalOf = (headers: IncomingHttpHeaders) =>
    typeof at === 'string' ? undefined : objection(headers, address);
  const server = createServer((request, response) => {
    request.url = spokenPath(request.url ?? '/', own);
    const refusal = refusalOf(request.headers);
    if (refusal !== undefined) {
      response.writeHead(403, { 'Content-Type': 'application/json' });
      response.end(`${JSON.stringify({ message: refusal })}\n`);
      return;
    }
    const served = (request.url ?? '').startsWith('/_drydock/')
      ? serveControl(host, node, request, response, around)
      : bridgeRequest(host, node, request, response, around);
    served.catch(() => response.destroy());
  });
  server.on('upgrade', (request, socket, first) => {
    if (refusalOf(request.headers) !== undefined) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n');
      return;
    }
    request.url = spokenPath(request.url ?? '/', own);
    // `Upgrade: tcp` switches the connection to a raw stream, and `Upgrade: websocket` to WebSocket messages.
    // On other routes, Docker clients request "h2c" (HTTP/2).
    bridgeUpgrade(host, node, request, socket, first, around).catch(() => socket.destroy());
  });
  // `docker events` and `logs -f` can be silent for hours.
  server.requestTimeout = 0;
  server.keepAliveTimeout = 60_000;
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    const ready = () => resolve(server);
    if (typeof at === 'string') server.listen(at, ready);
    else server.listen(at, address, ready);
  });
}

/** Fetches the node's Engine API version; '' if no engine reports one. */
async function versionOf(host: SimulatedHost, node: string): Promise<string> {
  const request = { method: 'GET', path: '/version', headers: {}, body: NO_BYTES };
  const { status, body } = await host.look(node, request);
  if (status !== 200) return '';
  return (JSON.parse(decodeUtf8(body)) as { ApiVersion: string }).ApiVersion;
}
