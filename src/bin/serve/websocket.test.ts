/** Tests `GET /containers/{name}/attach/ws` on a served node, using a third-party WebSocket client. */
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';
import { jsonRequest } from '../../api/index.ts';
import { connectInline } from '../../host/connections/inline-connection.ts';
import { MessageHost } from '../../host/client/message-host.ts';
import { DEFAULT_SCENARIO } from '../../sim/loop/index.ts';
import { listen } from './listen.ts';

it('sends input to a container and receives its output', { timeout: 60_000 }, async () => {
  const host = new MessageHost(
    { scenario: { ...DEFAULT_SCENARIO, nodes: 1 }, speed: 50, paused: false, workers: 0 },
    connectInline,
  );
  await host.start();
  const server = await listen(host, 'node1', 0);
  onTestFinished(async () => {
    server.closeAllConnections();
    server.close();
    await host.stop();
  });
  const ask = async (path: string, body?: unknown) => {
    const answer = await host.requestApi('node1', jsonRequest('POST', `/v1.41${path}`, body));
    expect(answer.status).toBeLessThan(300);
  };
  await ask('/images/create?fromImage=alpine&tag=latest');
  const echo = { Image: 'alpine', Cmd: ['cat'], OpenStdin: true };
  await ask('/containers/create?name=echo', echo);
  await ask('/containers/echo/start');

  const { port } = server.address() as AddressInfo;
  const base = `ws://127.0.0.1:${port}/v1.41/containers`;
  const socket = new WebSocket(`${base}/echo/attach/ws?stream=1`);
  // This message is long enough to need the WebSocket frame's two-byte length field.
  const line = `${'hello '.repeat(40)}\n`;
  socket.on('open', () => socket.send(line));
  const heard = await new Promise((resolve, reject) => {
    socket.on('message', (data: Buffer, isBinary) => resolve([data.toString(), isBinary]));
    socket.on('error', reject);
  });
  expect(heard).toEqual([line, true]);
  const closed = new Promise((resolve) => socket.on('close', resolve));
  await ask('/containers/echo/kill');
  await closed;

  const missing = new WebSocket(`${base}/nosuch/attach/ws?stream=1`);
  const refused = await new Promise((resolve) => missing.on('error', resolve));
  expect(String(refused)).toContain('404');
});
