/** The image cache, as engines see it through their clusters' Hubs. Upstream has a token server and a CDN. */
import { readdirSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { FLAGS, World, imageOf, indexOf, pass, status } from '../../testing/real/mock-hub.ts';
import { checkUpstream } from './check.ts';
import { digestOf } from './manifests.ts';

it('downloads a layer once for thirty pulls, and streams it before it is complete', async () => {
  const world = await World.open();
  const layer = 'layer '.repeat(200_000);
  world.publish('library/a:latest', layer);
  let finish = () => {};
  world.fault = (path, response) => {
    if (!path.startsWith('cdn.test')) return false;
    response.setHeader('Content-Length', layer.length).write(layer.slice(0, 1000));
    return (finish = () => void response.end(layer.slice(1000)));
  };
  const { cluster } = world.backend();
  const clusters = await Promise.all(['a', 'b', 'c'].map(cluster));
  const path = `library/a/blobs/${digestOf(layer)}`;
  const pulls = Array.from({ length: 30 }, async (_, i) => {
    expect(await clusters[i % 3]!.tag('library/a')).toBe(indexOf(layer));
    return clusters[i % 3]!.pull(path);
  });
  const answers = await Promise.all(pulls);
  await answers.shift()!.body!.cancel();
  finish();
  for (const answer of answers) expect(digestOf(await answer.text())).toBe(digestOf(layer));
  const rest = await clusters[0]!.pull(path, 'GET', undefined, { range: 'bytes=1199991-' });
  expect([rest.status, await rest.text()]).toEqual([206, 'er layer ']);
  expect(world.requests.map((line) => line.replace(/sha256:\w+/, 'ID'))).toEqual([
    'HEAD mirror.test/v2/library/a/manifests/latest',
    'GET auth.test/?service=hub&scope=repository%3Alibrary%2Fa%3Apull',
    'HEAD mirror.test/v2/library/a/manifests/latest Bearer anonymous',
    'GET mirror.test/v2/library/a/manifests/ID Bearer anonymous',
    'GET mirror.test/v2/library/a/manifests/ID Bearer anonymous',
    'GET mirror.test/v2/library/a/blobs/ID Bearer anonymous',
    'GET cdn.test/ID',
  ]);
});

it('looks at pushes, --images, upstream and built-in images, and keeps pushes in their cluster', async () => {
  const world = await World.open();
  for (const name of ['alice/app', 'library/loaded', 'library/both', 'lab/shop', 'lab/other'])
    world.publish(`${name}:latest`, 'public');
  const names = ['library/loaded', 'library/both', 'library/only', 'lab/shop'];
  const { cluster } = world.backend('', { names, loaded: ['loaded:latest'] });
  const own = await cluster('a');
  const other = await cluster('b');
  await own.layer('public');
  world.requests.length = 0;
  const blob = `alice/app/blobs/${digestOf('public')}`;
  for (const path of [blob, 'alice/app/manifests/latest'])
    expect((await own.push(path, 'HEAD')).ok).toBe(false);
  const mount = `alice/app/blobs/uploads/?mount=${digestOf('public')}&from=library/a`;
  expect((await own.push(mount, 'POST')).status).toBe(201);
  expect((await own.push('alice/app/manifests/latest', 'PUT', imageOf('public'))).status).toBe(201);
  expect(await own.tag('alice/app')).toBe(imageOf('public'));
  expect(await own.tag('library/loaded')).toBe(imageOf('built-in'));
  expect(await own.tag('lab/shop')).toBe(imageOf('built-in'));
  expect(await own.tag('lab/other')).toMatch(/^401/);
  expect(world.requests).toEqual([]);
  expect(await other.tag('alice/app')).toBe(indexOf('public'));
  expect(await own.tag('library/both')).toBe(indexOf('public'));
  expect(await own.tag('library/only')).toBe(imageOf('built-in'));
  expect(await own.tag('library/none')).toMatch(/^404 .*manifest unknown/);
  expect(await own.tag('bob/private')).toMatch(/^401 .*authentication required/);
  expect(await own.read('library/both/tags/list')).toContain('["latest","upstream"]');
  expect(world.count('Basic')).toBe(0);
});

it.each([
  ['429', status(429), /^429 .*TOOMANYREQUESTS.*You have reached your pull rate limit/],
  ['500', status(500), /^500 Internal Server Error/],
  ['silence', () => true, /^502 the server can't reach Docker Hub: no answer in time/],
  ['a reset', (_: string, to: ServerResponse) => to.destroy(), /^502 .*socket hang up/],
])('serves a known tag after %s, and an error for a new one', async (_name, fault, error) => {
  const world = await World.open();
  world.publish('library/a:latest', 'old');
  await (await world.backend().cluster('a')).tag('library/a');
  world.fault = fault;
  const { gateway, cluster } = world.backend('', { patienceMs: fault.length ? 20_000 : 100 });
  const { tag } = await cluster('a');
  expect(await tag('library/a')).toBe(indexOf('old'));
  expect(await tag('library/b')).toMatch(error);
  expect(gateway.status.problem).not.toBe('');
});

it('follows a tag that moves, once it has the whole manifest, and forgets a deleted one', async () => {
  const world = await World.open();
  const { tag } = await world.backend().cluster('a');
  world.publish('library/a:latest', 'old');
  await tag('library/a');
  world.publish('library/a:latest', 'new');
  expect(await tag('library/a')).toBe(indexOf('old'));
  pass(6);
  world.fault = (path, to) => path.endsWith(digestOf(imageOf('new'))) && status(429)(path, to);
  expect(await tag('library/a')).toBe(indexOf('old'));
  world.fault = () => false;
  pass(1);
  expect(await tag('library/a')).toBe(indexOf('new'));
  world.tags.clear();
  pass(6);
  expect(await tag('library/a')).toMatch(/^404/);
});

async function failAndRecover(
  send: (to: ServerResponse) => unknown,
  error: RegExp,
  patienceMs = 1500,
) {
  const world = await World.open();
  world.publish('library/a:latest', 'right');
  world.fault = (path, to) => path.startsWith('cdn.test') && send(to);
  const { layer } = await world.backend('', { patienceMs }).cluster('a');
  expect(await layer('right')).toMatch(/broke off|^502/);
  expect(await layer('right')).toMatch(error);
  expect(world.cached()).toEqual([]);
  world.fault = () => false;
  pass(1);
  expect(await layer('right')).toBe('right');
}

it.each([
  ['a wrong digest', (to: ServerResponse) => to.end('wrong'), /^502 .*doesn't match sha256:/],
  ['a cut', (to: ServerResponse) => to.write('ri', () => to.destroy()), /^502 .*broke off/],
])('caches nothing after %s, and recovers', (_name, send, error) => failAndRecover(send, error));

// Each of the four attempts waits in real time, and a shorter wait would fail the recovery under load.
it('caches nothing after a stall, and recovers', { tags: ['slow'] }, () =>
  failAndRecover((to) => to.write('ri'), /^502 .*no (data|answer) in time/, 400),
);

it('drops the half of a layer that a killed backend left', async () => {
  const world = await World.open();
  world.publish('library/a:latest', 'whole');
  world.fault = (path, to) => path.startsWith('cdn.test') && to.write('who');
  await (await world.backend().cluster('a')).pull(`library/a/blobs/${digestOf('whole')}`);
  world.fault = () => false;
  const { layer } = await world.backend().cluster('a');
  expect(readdirSync(join(world.network.state, 'cache/partial'))).toEqual([]);
  expect(await layer('whole')).toBe('whole');
});

it('evicts the least recently used layer that no push uses, and refuses one that cannot fit', async () => {
  const world = await World.open();
  const [a = '', b = '', c = '', d = ''] = ['a', 'b', 'c', 'd'].map((letter) => letter.repeat(300));
  const large = 'e'.repeat(800);
  for (const text of [a, b, c, d, large]) world.publish('library/a:latest', text);
  const { layer, push } = await world.backend('--cache 1k').cluster('a');
  const mount = async (text: string) =>
    (await push(`alice/app/blobs/uploads/?mount=${digestOf(text)}&from=library/a`, 'POST')).status;
  await layer(a);
  expect(await mount(a)).toBe(201);
  for (const text of [b, c, b, d]) expect(await layer(text)).toBe(text);
  expect(await layer(large)).toMatch(/^507 the server's image cache has no room/);
  expect(world.cached().sort()).toEqual([a, b, d]);
  // Pushes may hold only half of the cache, so this layer must be uploaded.
  expect(await mount(b)).toBe(202);
});

it("limits a cluster's new images and bytes, but not cached ones or another cluster's", async () => {
  const world = await World.open();
  for (const name of 'abc') world.publish(`library/${name}:latest`, name.repeat(700));
  const { gateway, cluster } = world.backend('--pulls 2 --transfer 2k');
  const greedy = await cluster('greedy');
  for (const name of 'ab')
    expect(await greedy.tag(`library/${name}`)).toBe(indexOf(name.repeat(700)));
  await greedy.layer('a'.repeat(700));
  expect(await greedy.layer('c'.repeat(700))).toMatch(/^429 .*--transfer/);
  const again = await cluster('greedy');
  expect(await again.tag('library/c')).toMatch(/^429 .*limit of 2 new images/);
  expect(gateway.status.refused[0]).toMatchObject({ name: 'docker.io/library/c' });
  const other = await cluster('other');
  const both = await Promise.all([greedy.tag('library/c'), other.tag('library/c')]);
  expect(both[1]).toBe(indexOf('c'.repeat(700)));
  expect(await greedy.tag('library/c')).toBe(both[1]);
});

it.each([
  ['auth.test', '198.51.100.2'],
  ['cdn.test', '198.51.100.3'],
])('checks the address of %s before it connects', async (name, address) => {
  const world = await World.open();
  world.publish('library/a:latest', 'layer');
  const { gateway, cluster } = world.backend(`--deny ${address}`);
  expect(await (await cluster('a')).layer('layer')).toContain(`${name} is refused`);
  expect(world.network.dialed).not.toContain(`${address}:80`);
  expect(gateway.status.refused).toEqual([{ name, why: '--deny lists its address', count: 1 }]);
});

it('tests the whole way to a layer for --check', async () => {
  const world = await World.open();
  const { options, dialer } = world.network.start(FLAGS);
  const said: string[] = [];
  const check = () => checkUpstream(dialer, options, (line) => said.push(line));
  expect((await check()).notes.join()).toContain("doesn't offer hello-world");
  world.publish('library/hello-world:latest', 'hello');
  expect(await check()).toEqual({ missing: [], notes: [] });
  expect(said.join()).toMatch(/test pull .* worked.*Pulls left .*: 98 of 100 per 6 h/);
  world.network.names.delete('cdn.test');
  expect((await check()).missing.join()).toContain('no such host: cdn.test');
});

it("counts an attestation apart, so that a cluster's last image is whole", async () => {
  const world = await World.open();
  world.publishOfficial('library/a:1', 'layer');
  expect(await (await world.backend('--pulls 1').cluster('a')).image('library/a:1')).toBe('layer');
});

it('lists the referrers that a cluster has pushed, and no others', async () => {
  const { push, read } = await (await World.open()).backend().cluster('a');
  const subject = digestOf('image');
  expect(await read(`alice/app/referrers/${subject}`)).toContain('"manifests":[]');
  const index = JSON.stringify({ schemaVersion: 2, manifests: [], annotations: { by: 'alice' } });
  await push(`alice/app/manifests/${subject.replace(':', '-')}`, 'PUT', index);
  expect(await read(`alice/app/referrers/${subject}`)).toBe(index);
  expect(await read('alice/app/referrers/latest')).toMatch(/^400/);
});
