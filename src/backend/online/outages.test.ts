/** The image cache while upstream is down, rate-limited or sends damaged data. */
import { readFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { CHALLENGE, World, pass, status } from '../../testing/real/mock-hub.ts';
import { Budget } from './budget.ts';
import { digestOf } from './manifests.ts';

type Fault = World['fault'];

const NODE = 'library/node:22';
const only =
  (start: string, fault: Fault): Fault =>
  (path, to) =>
    path.startsWith(start) && fault(path, to);
const unauthorized: Fault = (_, to) => to.writeHead(401, CHALLENGE).end();
const tokenServer =
  (fault: Fault): Fault =>
  (path, to) =>
    (path.startsWith('auth.test') ? fault : unauthorized)(path, to);
const hang: Fault = () => true;
const budget = () => new Budget({ pulls: 20, transfer: Infinity });

/** Each fault, and the problem that Class shows. In all of them, the tag has moved upstream. */
const OUTAGES: Readonly<Record<string, readonly [Fault, RegExp]>> = {
  '429, even for absent tags': [status(429), /pull rate limit(?!.*authenticat)/],
  '401 from the registry': [only('mirror.test', unauthorized), /401 .*was public before/],
  '401 from the token server': [tokenServer(status(401)), /auth.test answered 401/],
  '404 from the token server': [tokenServer(status(404)), /auth.test answered 404/],
  '403': [status(403), /Forbidden/],
  '503': [status(503), /Service Unavailable/],
  'a reset': [(_, to) => to.destroy(), /hang up/],
  silence: [hang, /in time/],
  'a login page': [(_, to) => to.end('<html>'), /sent no manifest/],
  'bytes that are not HTTP': [(_, to) => to.socket?.end('garbage\r\n\r\n'), /Parse Error/],
  'endless redirects': [(_, to) => to.writeHead(302, { Location: '/' }).end(), /redirects/],
  'a wrong digest': [
    (_, to) => to.setHeader('Docker-Content-Digest', digestOf('other')).end('{}'),
    /doesn't match/,
  ],
  '404 for the new manifest': [
    (path, to) => path.includes('manifests/sha256') && status(404)(path, to),
    /manifest unknown/,
  ],
  '503 for the new layers': [only('cdn.test', status(503)), /Service Unavailable/],
  'damaged new layers': [only('cdn.test', (_, to) => to.end('damaged')), /doesn't match/],
  'silence for the new layers': [only('cdn.test', hang), /in time/],
  'an unreachable proxy': [() => false, /connection refused/],
};

async function pullDuring(name: string): Promise<void> {
  const [fault, problem] = OUTAGES[name]!;
  const world = await World.open();
  const digest = world.publishOfficial(NODE, 'old');
  const settings = { patienceMs: name.startsWith('silence') ? 200 : 20_000 };
  const first = world.backend('', settings);
  // Under load, the short patience can fail this pull too.
  await vi.waitFor(async () => {
    pass(1);
    await first.gateway.images.pull('library/node', '22', budget());
  }, 20_000);
  world.publishOfficial(NODE, 'new');
  world.fault = fault;
  pass(6);
  const env = name.includes('proxy') ? { HTTPS_PROXY: 'proxy.test:3128' } : undefined;
  const restart = () => world.backend('', { ...settings, ...(env && { env }) });
  for (const open of env ? [restart] : [() => first, restart]) {
    const { cluster, gateway } = open();
    const { image } = await cluster('a');
    expect(await image(NODE)).toBe('old');
    expect(await image(`library/node@${digest}`)).toBe('old');
    await vi.waitFor(() => expect(gateway.status.problem).toMatch(problem), 20_000);
  }
  expect(readFileSync(join(world.network.state, 'cache/tags.json'), 'utf8')).toContain(digest);
}

for (const name of Object.keys(OUTAGES)) {
  const tags = /^(429|401 from the registry)/.test(name) ? [] : ['slow'];
  it(`serves a cached image during ${name}, also after a restart`, { tags }, () =>
    pullDuring(name),
  );
}

it('serves the old image while a moved tag downloads', { tags: ['slow'] }, async () => {
  const world = await World.open();
  world.publishOfficial(NODE, 'old');
  const { image } = await world.backend('', { patienceMs: 4000 }).cluster('a');
  await image(NODE);
  world.publishOfficial(NODE, 'new');
  let finish: (() => void) | undefined;
  world.fault = (path, to) => {
    if (path !== `cdn.test/${digestOf('new')}`) return false;
    to.write('n');
    return (finish = () => void to.end('ew'));
  };
  pass(6);
  expect(await image(NODE)).toBe('old');
  await vi.waitFor(() => finish!(), { timeout: 20_000, interval: 5 });
  world.fault = () => false;
  await vi.waitFor(async () => expect(await image(NODE)).toBe('new'), 20_000);
});

it('keeps a moved tag with one of two variants cached', { tags: ['slow'] }, async () => {
  const world = await World.open();
  const partsOf = (layer: string) => {
    const index = world.contents.get(world.publishOfficial(NODE, layer))!;
    return (JSON.parse(index) as { manifests: object[] }).manifests;
  };
  const index = JSON.stringify({ schemaVersion: 2, manifests: ['old', 'v2'].flatMap(partsOf) });
  world.contents.set(digestOf(index), index);
  world.tags.set(NODE, digestOf(index));
  const { image } = await world.backend().cluster('a');
  expect(await image(NODE)).toBe('old');
  world.publishOfficial(NODE, 'new');
  world.fault = only(`cdn.test/${digestOf('new')}`, status(503));
  pass(6);
  expect(await image(NODE)).toBe('old');
});

it('caches the attestation of an image that only a build has pulled', async () => {
  const world = await World.open();
  world.publishOfficial(NODE, 'layer');
  const { base, image } = await world.backend().cluster('a');
  expect(await base(NODE)).toBe('layer');
  await vi.waitFor(() => expect(world.cached()).toHaveLength(7), 20_000);
  world.fault = status(429);
  expect(await image(NODE)).toBe('layer');
});

it('gives the true cause for an image that is not cached', async () => {
  const world = await World.open();
  world.publishOfficial(NODE, 'layer');
  const { gateway, cluster } = world.backend();
  await (await cluster('a')).image(NODE);
  const reasonOf = (repository: string, tag: string, fault: Fault) => {
    world.fault = fault;
    const pulling = gateway.images.manifest(repository, tag, budget());
    return pulling.then(undefined, ({ reason }: { reason: string }) => reason);
  };
  expect(await reasonOf('library/node', 'typo', () => false)).toBe('no-tag');
  expect(await reasonOf('bob/private', '1', () => false)).toBe('no-access');
  expect(gateway.status.problem).toBe('');
  expect(await reasonOf('library/a', '1', status(429))).toBe('rate-limit');
  expect(await reasonOf('library/b', '1', unauthorized)).toBe('unreachable');
  expect(await reasonOf('library/node', '20', only('mirror', unauthorized))).toBe('unreachable');
  expect(await reasonOf('library/c', '1', only('mirror', unauthorized))).toBe('unreachable');
  expect(gateway.status.problem).toContain('401 even for public images');
  // One repository that has become private is no outage.
  const gone = only('mirror.test/v2/library/node', unauthorized);
  expect(await reasonOf('ann/private', '1', gone)).toBe('no-access');
});

it('records for Why? that an upstream that hangs is unreachable', async () => {
  const world = await World.open();
  const { image, pulls } = await world.backend('', { patienceMs: 200 }).cluster('a');
  world.fault = hang;
  expect(await image(NODE)).toContain('in time');
  expect(pulls.all).toMatchObject([{ repository: 'node', tag: '22', failure: 'unreachable' }]);
});

const LAYER = Array.from({ length: 30_000 }, (_, i) => `l${i}`).join();
const ID = digestOf(LAYER);

function ignoringRange(world: World, to: ServerResponse, most?: number): void {
  delete to.req.headers.range;
  world.sendBlob(ID, to, most);
}

type Send = (world: World, to: ServerResponse, attempt: number) => unknown;

const BREAKS: readonly (readonly [string, Send])[] = [
  ['is cut once', (world, to) => world.sendBlob(ID, to, LAYER.length * 0.75)],
  ['is cut again and again', (world, to) => world.sendBlob(ID, to, 20_000)],
  ['is reset before its first byte', (_, to, attempt) => attempt === 0 && to.destroy()],
  [
    'is cut by a server without ranges',
    (world, to, attempt) => ignoringRange(world, to, attempt === 0 ? 70_001 : undefined),
  ],
  [
    'is cut, and then gets a 503',
    (world, to, attempt) =>
      attempt === 1 ? to.writeHead(503).end() : world.sendBlob(ID, to, 150_000),
  ],
];

async function shareLayer(send: Send): Promise<void> {
  const world = await World.open();
  world.publishOfficial(NODE, LAYER);
  let attempts = 0;
  world.fault = only(`cdn.test/${ID}`, (_, to) => send(world, to, attempts++));
  const { cluster, gateway } = world.backend('', { patienceMs: 3000 });
  const clusters = await Promise.all(['a', 'b', 'c'].map(cluster));
  const layers = await Promise.all(clusters.map(({ layer }) => layer(LAYER)));
  expect(layers.map(digestOf)).toEqual([ID, ID, ID]);
  expect(attempts).toBeGreaterThan(1);
  expect([gateway.images.counts.downloads, gateway.status.problem]).toEqual([1, '']);
}

for (const [name, send] of BREAKS) {
  const tags = name === 'is cut once' ? [] : ['slow'];
  it(`gives three clusters a layer whose download ${name}`, { tags }, () => shareLayer(send));
}

it('shows the pulls that Docker Hub still allows, and asks for them without spending one', async () => {
  const world = await World.open();
  world.publishOfficial('library/hello-world:latest', 'hello');
  const { gateway, cluster } = world.backend();
  const left = (count: number) =>
    vi.waitFor(() => expect(gateway.watch().pulls?.left).toBe(count), 20_000);
  await left(100);
  await (await cluster('a')).image('library/hello-world:latest');
  expect(gateway.watch().pulls).toEqual({ left: 97, limit: 100, hours: 6 });
  world.pullsLeft = 5;
  world.requests.length = 0;
  pass(6);
  await left(5);
  expect(world.requests).toEqual([expect.stringMatching(/^HEAD /)]);
  pass(6 * 60);
  expect(gateway.status.pulls).toBeUndefined();
});
