/**
 * Tests for the server behind a proxy configured as in the nginx manual: it connects from this host and uses
 * a different hostname.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { request, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { WebSocket } from 'ws';
import { readOptions } from '../options.ts';
import { Access } from './access.ts';
import type { Audit } from './audit.ts';
import type { Clusters, Listener } from './clusters.ts';
import { startHttpServer } from './http.ts';

const folder = mkdtempSync(join(tmpdir(), 'proxy-'));
const access = new Access(new Uint8Array(32));
const entered = vi.fn<(from: string) => void>();
const clusters = {
  kindFor: () => 'rooms',
  open: new Map(),
  waiting: 0,
  started: 0,
  memoryBytes: () => 0,
  of: (_member: string, { from }: Listener) => (entered(from), { leave: () => undefined }),
} as unknown as Clusters;
let server: Awaited<ReturnType<typeof startHttpServer>>;
let port = 0;

beforeAll(async () => {
  writeFileSync(join(folder, 'index.html'), '<html lang="en">');
  const options = readOptions(['--port', '0', '--public', 'https://drydock.example/']);
  const audit = { note: () => undefined } as unknown as Audit;
  server = await startHttpServer({ options, page: folder, access, clusters, audit });
  ({ port } = server.server.address() as AddressInfo);
});
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

async function ask(path: string, headers: Record<string, string> = {}): Promise<IncomingMessage> {
  const sent = request({ host: '127.0.0.1', port, path, headers }).end();
  const [answer] = (await once(sent, 'response')) as [IncomingMessage];
  return answer.resume();
}

async function enter(role: 'teacher' | 'student'): Promise<string> {
  const [cookie = ''] = (await ask(`/?join=${access.tokens[role]}`)).headers['set-cookie'] ?? [];
  expect(cookie).toMatch(/; Secure$/);
  return cookie.split(';')[0]!;
}

it('accepts only pages from the public address', async () => {
  const cookie = await enter('student');
  const connect = async (origin: string) => {
    const headers = { cookie, origin, 'x-forwarded-for': '192.0.2.7' };
    const socket = new WebSocket(`ws://127.0.0.1:${port}/cluster`, { headers });
    socket.on('open', () => socket.ping());
    socket.on('pong', () => socket.close(1000));
    return (await once(socket, 'close'))[0] as number;
  };
  expect(await connect(`http://127.0.0.1:${port}`)).toBe(1008);
  expect(entered).not.toHaveBeenCalled();
  expect(await connect('https://drydock.example')).toBe(1000);
  expect(entered).toHaveBeenCalledWith('192.0.2.7');
  const site = (await ask('/port/node1/80/', { cookie })).headers.location;
  expect(site).toMatch(/^https:\/\/drydock\.example:\d+\/$/);
});

it('serves its metrics only to the teacher', async () => {
  const bearer = (role: 'teacher' | 'student') => ({
    authorization: `Bearer ${access.tokens[role]}`,
  });
  const codes = async (...headers: Record<string, string>[]) =>
    Promise.all(headers.map(async (each) => (await ask('/metrics', each)).statusCode));
  expect(await codes({}, { cookie: await enter('student') }, bearer('student'))).toEqual([
    403, 403, 403,
  ]);
  expect(await codes({ cookie: await enter('teacher') }, bearer('teacher'))).toEqual([200, 200]);
});
