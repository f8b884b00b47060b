/** DNS and the forwarder of `--online web`, as a cluster's programs see them. */
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { LoopbackNetwork, listen } from '../../testing/real/loopback-network.ts';
import { BRIDGE_ADDRESS } from '../cluster/lan.ts';
import { isInRanges } from './address-rule.ts';
import { openDialer } from './check.ts';
import { HEAD_MAX_BYTES, httpHost, tlsName } from './heads.ts';
import { proxyOf } from './proxy.ts';

const FUZZ = { seed: 1, numRuns: 2000 };
const PROXY = { HTTPS_PROXY: 'http://me:p%40ss@proxy.test:3128', NO_PROXY: '.direct.test' };
const get = (host: string) => `GET / HTTP/1.1\r\nHost: ${host}\r\n\r\n`;

/** The first bytes that a real TLS client sends. */
function helloTo(servername?: string): Promise<Buffer> {
  return new Promise((resolve) => {
    const socket = new Duplex({ read() {}, write: (bytes: Buffer) => resolve(bytes) });
    connectTls({ socket, ...(servername && { servername }) });
  });
}

/** A cluster on a network whose hosts send back what they get. */
async function open(flags = '', env = {}) {
  const network = new LoopbackNetwork();
  const echo = await listen(createServer({ allowHalfOpen: true }, (line) => line.pipe(line)));
  for (const name of ['a.test', 'x.b.test', 'x.direct.test', 'registry.hub.docker.com'])
    network.names.set(name, ['198.51.100.7']);
  network.ports.set('198.51.100.7:80', echo).set('198.51.100.7:443', echo);
  const { gateway, options } = network.start(`--online web ${flags}`, env);
  const user = { isKnown: true };
  const uplink = gateway.uplink('ann', () => user.isKnown);
  const ports = new Map<number, number>();
  await uplink.open({
    listenInRange: async (_range, port) => {
      const server = createServer();
      ports.set(port, await listen(server));
      return server;
    },
  });
  const dial = (port: number) =>
    connect(ports.get(port)!, '127.0.0.1').on('error', () => undefined);
  const send = (port: number, bytes: Buffer | string) => buffer(dial(port).end(bytes));
  const http = async (host: string) => (await send(80, get(host))).toString();
  return { network, gateway, options, uplink, user, echo, dial, send, http };
}

it('connects by name to the address that it checked, and logs each host once', async () => {
  const { network, uplink, send, http } = await open('--deny 203.0.113.0/24');
  const hello = await helloTo('a.test');
  network.names.set('a.test', ['203.0.113.9', '198.51.100.7']);
  expect(await send(443, hello)).toEqual(hello);
  expect([network.resolved, network.dialed]).toEqual([['a.test'], ['198.51.100.7:443']]);
  expect(await http('A.test:80')).toBe(get('A.test:80'));
  expect(await uplink.addressOf('a.test')).toBeDefined();
  network.names.set('a.test', ['203.0.113.9']);
  expect(await http('a.test')).toMatch(/403 Forbidden.*a.test is refused/s);
  expect([...(await send(443, hello))]).toEqual([21, 3, 3, 0, 2, 2, 49]);
  expect(network.dialed).toHaveLength(2);
  expect(network.audit).toEqual([
    'ann connect a.test:443',
    'ann connect a.test:80',
    'ann refuse a.test: --deny lists its address',
  ]);
  expect(await http('none.test')).toMatch(/502 Bad Gateway.*no such host/s);
});

it("refuses the class link, unlisted names, Docker Hub's names and names without a dot", async () => {
  const { network, gateway, uplink, user, http } = await open(
    '--allow *.b.test --allow *.docker.com --allow *.docker.io',
  );
  for (const name of ['a.test', 'web', '198.51.100.7', 'registry.hub.docker.com']) {
    expect(await uplink.addressOf(name), name).toBeUndefined();
    expect(await http(name), name).toMatch(/^HTTP\/1.1 403/);
  }
  expect(await uplink.addressOf('registry-1.docker.io')).toBe(BRIDGE_ADDRESS);
  expect(await http('registry-1.docker.io')).toContain('stay on this server');
  user.isKnown = false;
  expect(await http('x.b.test')).toContain('the class link gets only images');
  expect([network.resolved, network.dialed]).toEqual([[], []]);
  expect(gateway.status.refused.at(-1)).toEqual({
    name: 'a.test',
    why: "--allow doesn't list it",
    count: 2,
  });
  user.isKnown = true;
  expect(await http('x.b.test')).toBe(get('x.b.test'));
});

it('gives each name its own address, so that wget opens a new connection after a redirect', async () => {
  const names = Array.from({ length: 50 }, (_, i) => `host${i}.test`);
  const addresses = async () => {
    const { network, uplink } = await open();
    for (const name of names) network.names.set(name, ['198.51.100.7']);
    return Promise.all(names.map((name) => uplink.addressOf(name)));
  };
  const first = await addresses();
  expect(new Set(first).size).toBe(names.length);
  expect(first.filter((address) => !isInRanges(address!, ['198.18.0.0/15']))).toEqual([]);
  expect(await addresses()).toEqual(first);
});

it('gives the dialer the addresses of the server and of --public', async () => {
  const { network, http } = await open('--public https://class.test');
  network.names.set('class.test', ['198.51.100.7']).set('own.test', ['198.51.100.1']);
  for (const name of ['class.test', 'a.test', 'own.test'])
    expect(await http(name)).toMatch(/403.*this server's/s);
  expect(network.dialed).toEqual([]);
});

it('limits the connections and the bytes of a cluster', async () => {
  const { network, dial, http } = await open('--transfer 100k');
  const lines: Socket[] = [];
  for (let i = 0; i < 256; i++) {
    lines.push(dial(80));
    lines[i]!.write(get('a.test'));
    await once(lines[i]!, 'data');
  }
  await expect(http('a.test').catch(() => '')).resolves.toBe('');
  for (const line of lines.splice(1)) line.destroy();
  await vi.waitFor(async () => expect(await http('a.test')).toBe(get('a.test')), 20_000);
  let received = 0;
  lines[0]!.on('data', ({ length }: Buffer) => (received += length)).write(Buffer.alloc(1 << 20));
  await new Promise((resolve) => lines[0]!.once('close', resolve));
  expect(received).toBeLessThan(100 << 10);
  expect(network.audit.at(-1)).toContain('--transfer');
  expect(await http('a.test')).toContain('--transfer');
});

it('goes through a proxy with its login, and needs --allow if only the proxy resolves names', async () => {
  const { network, options, echo, http } = await open('--allow *.test', PROXY);
  const asked: string[] = [];
  const proxy = createHttpServer().on('connect', ({ url, headers }, line: Socket) => {
    asked.push(`${url} ${atob(headers['proxy-authorization']!.slice(6))}`);
    if (url === 'blocked.test:80') return void line.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    line.write('HTTP/1.1 200 OK\r\n\r\n');
    line.pipe(connect(echo, '127.0.0.1')).pipe(line);
  });
  network.ports.set('proxy.test:3128', await listen(proxy));
  for (const name of ['a.test', 'inside.test', 'x.direct.test'])
    expect(await http(name)).toBe(get(name));
  expect(asked).toEqual(['a.test:80 me:p@ss', 'inside.test:80 me:p@ss']);
  expect(await http('blocked.test')).toMatch(/502.*with status 403/s);
  const unlisted = { ...options, allow: [] };
  await expect(openDialer(unlisted, network, proxyOf(PROXY))).rejects.toThrow('--allow');
  network.names.set('registry-1.docker.io', ['198.51.100.8']);
  const dialer = await openDialer(unlisted, network, proxyOf(PROXY));
  await expect(dialer.dial('inside.test', 80)).rejects.toThrow("can't resolve it");
});

it('reads a TLS name however the hello is split into records and packets', async () => {
  const hello = await helloTo('A.test');
  const record = (part: Buffer) =>
    Buffer.concat([Buffer.from([22, 3, 1, part.length >> 8, part.length & 255]), part]);
  for (let at = 6; at < hello.length; at++) {
    const split = Buffer.concat([hello.subarray(5, at), hello.subarray(at)].map(record));
    expect([tlsName(split), tlsName(split.subarray(0, at + 5))]).toEqual(['a.test', undefined]);
  }
  expect([tlsName(await helloTo()), tlsName(Buffer.from(get('a.test')))]).toEqual(['', '']);
});

it.each([
  'GET / HTTP/1.0\r\n\r\n',
  'GET http://b.test/ HTTP/1.1\r\nHost: a.test\r\n\r\n',
  'CONNECT b.test:22 HTTP/1.1\r\nHost: a.test\r\n\r\n',
  get('a.test\r\nhost: b.test'),
  get('a.test\r\n .b.test'),
  get('a.test:22'),
  get(`a.test\r\nCookie: ${'x'.repeat(HEAD_MAX_BYTES)}`),
])('finds no host in the ambiguous or oversized head %#', (head) => {
  expect(httpHost(Buffer.from(head))).toBe('');
});

it('gets only a valid name that is in the bytes from damaged heads, and never throws', async () => {
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(3), fc.uint8Array({ maxLength: 3 })), {
    maxLength: 4,
  });
  for (const [parse, whole] of [
    [tlsName, await helloTo('files.a.test')],
    [httpHost, Buffer.from(get('files.a.test\r\nAccept: */*'))],
  ] as const) {
    const holds = fc.property(edits, fc.nat(), (all, cut) => {
      const bytes = all.reduce((old, [place, removed, added]) => {
        const at = place % old.length;
        return Buffer.concat([old.subarray(0, at), added, old.subarray(at + removed)]);
      }, whole);
      const name = parse(bytes);
      expect(name ?? '').toMatch(/^$|^[\w-]+(\.[\w-]+)+$/);
      expect(bytes.toString('latin1').toLowerCase()).toContain(name ?? '');
      // A decision doesn't depend on how the bytes arrive.
      expect([undefined, name]).toContain(parse(bytes.subarray(0, cut % bytes.length)));
    });
    await fc.assert(holds, FUZZ);
  }
});
