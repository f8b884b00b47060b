/** Tests for the serving computer's ports and folders, with a full simulated node behind them. */
import { chmod, mkdtemp, mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { createHost } from '../../host/create.ts';
// Imported up front, because `createHost` would otherwise load this module only when the cluster starts.
import '../../host/connections/inline-connection.ts';
import { listen } from './listen.ts';
import { ThisComputer } from './this-computer.ts';

const host = createHost('inline', { seed: 1, nodes: 1, hub: 'real', speed: 50 });
const around = new ThisComputer(host, ['node1'], () => undefined);
let server: Server;
let engine = '';
let folder = '';

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'drydock-folder-'));
  // nginx's workers don't run as root, and a temporary folder is private.
  await chmod(folder, 0o755);
  await mkdir(join(folder, 'empty'));
  await writeFile(join(folder, 'index.html'), 'from this computer\n');
  await symlink('index.html', join(folder, 'link.html'));
  await host.start();
  server = await listen(host, 'node1', 0, around);
  engine = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1.41`;
  await post('/images/create?fromImage=nginx&tag=latest');
}, 60_000);

afterAll(async () => {
  around.stop();
  server.close();
  server.closeAllConnections();
  await host.stop();
  await rm(folder, { recursive: true });
});

async function post(path: string, body?: unknown): Promise<{ status: number; text: string }> {
  const headers = { 'Content-Type': 'application/json' };
  const more = body === undefined ? {} : { body: JSON.stringify(body), headers };
  const answer = await fetch(engine + path, { method: 'POST', ...more });
  return { status: answer.status, text: await answer.text() };
}

async function publishedPort(name: string): Promise<number> {
  const answer = await fetch(`${engine}/containers/${name}/json`);
  const { NetworkSettings } = (await answer.json()) as {
    NetworkSettings: { Ports: Record<string, { HostPort: string }[]> };
  };
  return Number(NetworkSettings.Ports['80/tcp']![0]!.HostPort);
}

/** Sends a raw request, so that any Host header can be used. */
function ask(port: number, ...headers: string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    let got = '';
    socket.on('data', (data) => (got += data.toString()));
    socket.on('close', () => resolve(got));
    socket.on('error', reject);
    socket.write(['GET /link.html HTTP/1.1', ...headers, 'Connection: close', '', ''].join('\r\n'));
  });
}

describe('a container in a served cluster', () => {
  it('serves a local folder on a local port', async () => {
    const HostConfig = {
      Binds: [`${folder}:/usr/share/nginx/html:ro`],
      PortBindings: { '80/tcp': [{ HostPort: '' }] },
    };
    const made = await post('/containers/create?name=web', { Image: 'nginx', HostConfig });
    expect(made.status).toBe(201);
    expect((await post('/containers/web/start')).status).toBe(204);
    const port = await publishedPort('web');
    // As with a real engine, the port is open before the server in the container listens.
    const page = await vi.waitUntil(() => ask(port, 'Host: localhost'), { timeout: 10_000 });
    expect(page).toMatch(/200 OK[^]*from this computer\n$/);
    // Non-browser clients may send any Host header, but a browser request from another site is rejected.
    expect(await ask(port, 'Host: shop.example')).toContain('200 OK');
    const browser = 'Accept-Encoding: gzip, deflate';
    expect(await ask(port, 'Host: shop.localhost', browser)).toContain('200 OK');
    expect(await ask(port, 'Host: evil.example', browser)).toContain('403 Forbidden');
    expect(await ask(port, 'Host: localhost', 'Origin: https://evil.example')).toContain('403');
  });

  it('rejects a folder that is too large', { tags: ['slow'] }, async () => {
    await mkdir(join(folder, 'many'));
    const names = Array.from({ length: 5_001 }, (_, i) => join(folder, 'many', String(i)));
    await Promise.all(names.map((name) => writeFile(name, '')));
    const HostConfig = { Mounts: [{ Type: 'bind', Source: join(folder, 'many'), Target: '/m' }] };
    const made = await post('/containers/create', { Image: 'nginx', HostConfig });
    expect(made.status).toBe(501);
    expect(made.text).toContain('more than 64 MiB or 5000 files');
  });
});
