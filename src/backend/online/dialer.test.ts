/** Proxies and mirrors in a school's network. Every connection goes to a loopback server of the test. */
import { createServer } from 'node:http';
import { connect, type Socket } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LoopbackNetwork, listen } from '../../testing/real/loopback-network.ts';
import { World, status } from '../../testing/real/mock-hub.ts';
import { Budget } from './budget.ts';
import { digestOf } from './manifests.ts';
import { isExcepted, proxyOf } from './proxy.ts';

const PROXY = { HTTPS_PROXY: 'proxy.test:3128' };
const NODE = 'library/node:22';

/** Upstream, and a proxy that allows only names, as Squid's `dstdomain` does. */
async function behindProxy() {
  const world = await World.open();
  world.publishOfficial(NODE, 'layer');
  const asked = new Set<string>();
  const proxy = createServer().on('connect', ({ url = '' }, line: Socket) => {
    asked.add(url);
    if (!url.includes('.test:')) return void line.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    line.write('HTTP/1.1 200 OK\r\n\r\n');
    line.pipe(connect(world.port, '127.0.0.1').on('error', () => undefined)).pipe(line);
  });
  world.network.ports.set('proxy.test:3128', await listen(proxy));
  return { world, asked };
}

it('pulls through a proxy that allows hosts by name', async () => {
  const { world, asked } = await behindProxy();
  const { images } = world.backend('--allow auth.test', { env: PROXY }).gateway;
  const budget = new Budget({ pulls: 1, transfer: Infinity });
  await expect(images.blob('library/node', digestOf('layer'), budget)).rejects.toMatchObject({
    reason: 'refused-host',
    message: expect.stringContaining('CONNECT 198.51.100.3:80 with status 403'),
  });
  asked.clear();
  const { cluster } = world.backend('--allow auth.test --allow cdn.test', { env: PROXY });
  expect(await (await cluster('a')).image(NODE)).toBe('layer');
  expect([...asked]).toEqual(['mirror.test:80', 'auth.test:80', 'cdn.test:80']);
});

it('gives a proxy only the names of --allow and Docker Hub, and checks their addresses', async () => {
  const network = new LoopbackNetwork();
  const flags = '--online web --allow *.listed.test --deny 203.0.113.0/24';
  const { dialer } = network.start(flags, { ...PROXY, NO_PROXY: 'direct.listed.test' });
  const targets = (name: string, ...addresses: string[]) => {
    network.names.set(name, addresses);
    return dialer.targetsOf(name, 443).catch(({ why }: { why: string }) => why);
  };
  const hubs = ['registry-1.docker.io', 'auth.docker.io', 'production.cloudfront.docker.com'];
  for (const name of ['a.listed.test', ...hubs]) {
    expect(await targets(name, '198.51.100.7')).toEqual([name]);
    expect(await targets(name)).toEqual([name]);
    expect(await targets(name, '10.0.0.7')).toBe("its address isn't public");
    expect(await targets(name, '203.0.113.7')).toBe('--deny lists its address');
    expect(await targets(name, '10.0.0.7', '198.51.100.7')).toEqual(['198.51.100.7']);
  }
  for (const name of ['other.test', 'x.docker.com', 'auth.docker.io.other.test']) {
    expect(await targets(name, '198.51.100.7')).toEqual(['198.51.100.7']);
    expect(await targets(name)).toContain("--allow doesn't list it");
  }
  expect(await targets('direct.listed.test', '198.51.100.7')).toEqual(['198.51.100.7']);
  expect(network.dialed).toEqual([]);
});

it('waits only once, and briefly, for a name server that is silent behind a proxy', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const network = new LoopbackNetwork();
  const { dialer } = network.start('--online images --allow cdn.test', PROXY);
  const resolve = vi.spyOn(network, 'resolve').mockReturnValue(new Promise(() => undefined));
  const first = dialer.targetsOf('auth.docker.io', 443);
  await vi.advanceTimersByTimeAsync(2000);
  expect(await first).toEqual(['auth.docker.io']);
  expect(await dialer.targetsOf('auth.docker.io', 443)).toEqual(['auth.docker.io']);
  resolve.mockResolvedValue(['10.0.0.7']);
  await expect(dialer.targetsOf('cdn.test', 443)).rejects.toThrow("isn't public");
  await vi.advanceTimersByTimeAsync(6 * 60_000);
  await expect(dialer.targetsOf('auth.docker.io', 443)).rejects.toThrow("isn't public");
});

it('matches the ports in NO_PROXY', async () => {
  const NO_PROXY = 'a.test:5000, .b.test:80,192.0.2.1:5000,[2001:db8::1]:5000,2001:db8::2,c.test';
  const proxy = proxyOf({ ...PROXY, NO_PROXY })!;
  const hosts = ['a.test', 'x.b.test', '192.0.2.1', '2001:db8::1', '2001:db8::2', 'c.test'];
  const direct = (port: number) => hosts.filter((host) => isExcepted(host, port, proxy));
  expect(direct(5000)).toEqual(hosts.filter((host) => host !== 'x.b.test'));
  expect(direct(80)).toEqual(['x.b.test', '2001:db8::2', 'c.test']);

  const { world, asked } = await behindProxy();
  const env = { ...PROXY, NO_PROXY: 'mirror.test:80' };
  const { image } = await world.backend('--allow *.test', { env }).cluster('a');
  expect(await image(NODE)).toBe('layer');
  expect([...asked]).toEqual(['auth.test:80', 'cdn.test:80']);
});

it('uses a mirror whose URL has a path', async () => {
  const world = await World.open();
  world.publishOfficial(NODE, 'layer');
  world.fault = (url, to) => /^mirror.test(?!\/hub\/v2\/library)/.test(url) && status(404)(url, to);
  const { image } = await world.backend('--hub http://mirror.test/hub').cluster('a');
  expect(await image(NODE)).toBe('layer');
  for (const path of ['hub/', 'hub/v2', 'hub/v2/']) {
    const { options } = world.network.start(`--online images --hub http://mirror.test/${path}`);
    expect(options.hub).toBe('http://mirror.test/hub');
  }
});

it('uses a mirror that sends no digest', async () => {
  const world = await World.open();
  world.publishOfficial(NODE, 'layer');
  world.fault = (_, to) => to.req.method === 'HEAD' && to.end();
  expect(await (await world.backend().cluster('a')).image(NODE)).toBe('layer');
});

/** Pulls a layer while the network gives `name` this address. Returns the result, and whether it was dialed. */
async function pullWith(world: World, name: string, address: string, flags = '') {
  const { network } = world;
  world.publishOfficial(NODE, 'layer');
  network.names.set(name, [address]);
  network.ports.set(`${address}:80`, world.port);
  const result = await (await world.backend(flags).cluster('a')).layer('layer');
  return [result, network.dialed.includes(`${address}:80`)];
}

const refused = (name: string) => [expect.stringContaining(`${name} is refused`), false];

it("follows the mirror's redirect to private storage", async () => {
  expect(await pullWith(await World.open(), 'cdn.test', '10.0.0.7')).toEqual(['layer', true]);
});

it.each([
  ['cdn.test', '127.0.0.9', ''],
  ['cdn.test', '169.254.0.9', ''],
  ['cdn.test', 'fe80::9', ''],
  ['cdn.test', '10.0.0.7', '--deny 10.0.0.0/8'],
  ['auth.test', '10.0.0.7', ''],
])('refuses %s at %s, although the mirror names it %s', async (name, address, flags) => {
  expect(await pullWith(await World.open(), name, address, flags)).toEqual(refused(name));
});

it.each(['cdn.test', 'auth.test'])('refuses a redirect from %s to a private host', async (name) => {
  const world = await World.open();
  world.fault = (url, to) =>
    url.startsWith(name) && to.writeHead(307, { Location: 'http://inner.test/' }).end();
  expect(await pullWith(world, 'inner.test', '10.0.0.7')).toEqual(refused('inner.test'));
});
