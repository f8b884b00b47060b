/** Tests for published ports proxied through the backend, with a plain web server as the node. */
import { createServer, type IncomingMessage } from 'node:http';
import { connect, createServer as createLine, type AddressInfo } from 'node:net';
import fastify from 'fastify';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import type { RealCluster } from '../engine/cluster.ts';
import { Access } from './access.ts';
import type { Clusters } from './clusters.ts';
import { WebSites, othersCookies, readTarget } from './web-sites.ts';

const access = new Access(new Uint8Array(32));
const alice = access.cookie({ id: 'a1', role: 'student' }, false).split(';')[0]!;
const bobby = access.cookie({ id: 'b2', role: 'student' }, false).split(';')[0]!;
const asked: IncomingMessage[] = [];

const machine = createServer((request, response) => {
  asked.push(request);
  const cookies = ['visits=1; Path=/', 'drydock=stolen; Path=/', 'drydock-users=; Path=/'];
  response.writeHead(request.url === '/old' ? 302 : 200, {
    'set-cookie': cookies,
    location: '/new',
  });
  response.end(`${request.url} at ${request.headers.host}`);
});
new WebSocketServer({ server: machine }).on('connection', (socket) => {
  socket.on('message', (text: Buffer) => socket.send(`heard ${text.toString()}`));
});

/** A raw response for the fake node to send. A learner's own server may send anything, even invalid HTTP. */
let odd = '';
const oddMachine = createLine((line) => {
  line.on('error', () => undefined);
  line.once('data', () => line.end(odd));
});

const Ports = [8080, 8081, 8082].map((PublicPort) => ({ Type: 'tcp', PublicPort }));
const containers = [{ Ports }];
const cluster = {
  screens: () => [{ name: 'node1', containers }],
  dial: (_node: string, port: number) => {
    if (port === 8082) throw new Error('too many connections at once');
    const { port: at } = (port === 8080 ? machine : oddMachine).address() as AddressInfo;
    return connect(at, '127.0.0.1');
  },
} as unknown as RealCluster;
const clusters = {
  visit: (member: string) => Promise.resolve(member === 'a1' ? cluster : undefined),
} as unknown as Clusters;
const server = fastify();
let page = '';

beforeAll(async () => {
  await new Promise<void>((resolve) => machine.listen(0, '127.0.0.1', resolve));
  await new Promise<void>((resolve) => oddMachine.listen(0, '127.0.0.1', resolve));
  new WebSites({ port: 0, listen: '127.0.0.1', tls: null }, access, clusters).serve(server);
  page = await server.listen({ port: 0, host: '127.0.0.1' });
});
afterAll(async () => {
  await server.close();
  machine.closeAllConnections();
  machine.close();
  oddMachine.close();
});

const get = (address: string, cookie: string) =>
  fetch(address, { headers: { cookie }, redirect: 'manual' });

async function open(cookie: string, path = '/port/node1/8080/'): Promise<string> {
  return (await get(page + path, cookie)).headers.get('location')!;
}

it('gives a port its own origin, where links and cookies work', async () => {
  const site = await open(alice);
  expect(await open(alice)).toBe(site);
  expect(new URL(site).port).not.toBe(new URL(page).port);
  const answer = await get(`${site}a/b?c=1`, `${alice}; visits=1`);
  expect(await answer.text()).toBe(`/a/b?c=1 at ${new URL(site).host}`);
  expect(asked.at(-1)!.headers.cookie).toBe('visits=1');
  expect(answer.headers.getSetCookie()).toEqual(['visits=1; Path=/']);
  expect((await get(`${site}old`, alice)).headers.get('location')).toBe('/new');
});

it('proxies WebSockets', async () => {
  const socket = new WebSocket((await open(alice)).replace('http', 'ws'), {
    headers: { cookie: alice },
  });
  socket.on('open', () => socket.send('hello'));
  const heard = await new Promise((resolve) =>
    socket.on('message', (text: Buffer) => resolve(text.toString())),
  );
  expect(heard).toBe('heard hello');
  socket.close();
});

it('reports when a node accepts no more connections', async () => {
  const site = await open(alice, '/port/node1/8082/');
  const socket = new WebSocket(site.replace('http', 'ws'), { headers: { cookie: alice } });
  const refused = await new Promise<IncomingMessage>((resolve) =>
    socket.on('unexpected-response', (_request, answer) => resolve(answer)),
  );
  expect(refused.statusCode).toBe(503);
  refused.resume();
  expect((await get(site, alice)).status).toBe(502);
});

it('survives malformed responses', async () => {
  const site = await open(alice, '/port/node1/8081/');
  const answers = [
    ['HTTP/1.1 000 No\r\n\r\n', 502],
    ['HTTP/1.1 099 No\r\n\r\n', 502],
    ['HTTP/1.1 101 Switching\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n', 502],
    ['HTTP/1.1 200 OK\r\nTrailer: A\r\nContent-Length: 0\r\n\r\n', 200],
    ['SSH-2.0-OpenSSH_9.2\r\n', 502],
    ['', 502],
  ] as const;
  for (const [text, status] of answers) {
    odd = text;
    expect((await get(site, alice)).status, text).toBe(status);
  }
  odd = 'HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\ncut';
  await expect(get(site, alice).then((answer) => answer.text())).rejects.toThrow();
});

it("serves only the cluster's owner, and only published ports", async () => {
  const site = await open(alice);
  const before = asked.length;
  for (const cookie of [bobby, '', 'drydock=student.a1.x']) {
    expect((await get(site, cookie)).status).toBe(404);
  }
  expect((await get(await open(alice, '/port/node1/22/'), alice)).status).toBe(404);
  expect((await get(`${page}/port/node1/8080/`, '')).status).toBe(403);
  expect(asked.length).toBe(before);
});

it('parses a node by its name, and nothing else', () => {
  expect(readTarget('node1/80/')).toEqual({ node: 'node1', port: 80 });
  const bad = [
    '',
    'node1',
    'node1/',
    'node1/0',
    'node1/080',
    'node1/65536',
    '192.168.0.1/80',
    '../80',
  ];
  for (const text of bad) expect(readTarget(text), text).toBeUndefined();
  expect(othersCookies('a=1; drydock=x; b=2; drydock-users=y')).toBe('a=1; b=2');
  expect(othersCookies('drydock=x')).toBeUndefined();
});
