import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { startPage } from './page-port.ts';

const host = '127.0.0.1';

async function serve(answer: RequestListener, port = 0): Promise<number> {
  const server = createServer(answer);
  await once(server.listen(port, host), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return (server.address() as AddressInfo).port;
}

/** Starts the page of a build. The usual port is 0, or one on which the test itself listens. */
async function start(build: string, usualPort: number, port?: string) {
  const root = mkdtempSync(join(tmpdir(), 'drydock-page-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  writeFileSync(join(root, 'sw.js'), build);
  const lines: string[] = [];
  for (const stream of ['log', 'error'] as const) {
    const spy = vi.spyOn(console, stream).mockImplementation((line: string) => lines.push(line));
    onTestFinished(() => spy.mockRestore());
  }
  const listen = (at: number, headers: Record<string, string>) =>
    serve((_, response) => response.writeHead(200, headers).end(build), at);
  const started = await startPage({ root, host, port, listen }, usualPort);
  return { ...started, port: Number(new URL(started.address).port), said: lines.join('\n') };
}

test('a second start uses the page that is running, unless it has --port', async () => {
  const { address, port, said } = await start('A', 0);
  expect(said).toBe(`Drydock is ready at http://127.0.0.1:${port}/`);
  expect(await start('A', port)).toMatchObject({
    address,
    isServing: false,
    said: `Drydock is already running at ${address}`,
  });
  await expect(start('A', port, String(port))).rejects.toThrow(`Port ${port} is already in use`);
});

test.each<[string, () => Promise<number>]>([
  ['another build', async () => (await start('B', 0)).port],
  ['a class or a site of the same build', () => serve((_, response) => response.end('A'))],
  ['a program that hangs up', () => serve((request) => request.socket.destroy())],
])('if %s holds the usual port, it says where the saved work is', async (_name, hold) => {
  const usual = await hold();
  const { port, isServing, said } = await start('A', usual);
  expect(port).toBeGreaterThan(usual);
  expect(isServing).toBe(true);
  expect(said).toMatch(
    new RegExp(`saved work[^]*http://127.0.0.1:${usual}/[^]*ready at .*:${port}/$`),
  );
});
