/** What a cluster's Hub records about pulls, and when it serves a built-in image. Upstream is a stub. */
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listen } from '../../testing/real/loopback-network.ts';
import { BuiltInNotices } from '../server/built-in-notices.ts';
import { Accounts } from './accounts.ts';
import { Answers } from './answers.ts';
import { RegistryRefusal, rateLimited, unknownManifest } from './refusal.ts';
import type { Remote } from './remote.ts';
import { Store } from './store.ts';

const DIGEST = `sha256:${'a'.repeat(64)}`;
const IMAGE = { schemaVersion: 2, config: { digest: DIGEST }, layers: [] };
const PYTHON = 'library/python/manifests/3.13-alpine';
const ALPINE = 'library/alpine/manifests/latest';

async function startHub(reach: 'offline' | 'images' | 'web') {
  const folder = mkdtempSync(join(tmpdir(), 'hub-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const library = new Store(join(folder, 'library'), [], Infinity);
  const names = ['library/python:3.13-alpine', 'library/python:latest', 'library/alpine:latest'];
  for (const name of [...names, 'lab/shop:latest', 'library/mine:1']) {
    const [repository = '', tag] = name.split(':');
    library.putManifest(
      repository,
      tag,
      Buffer.from(JSON.stringify({ ...IMAGE, from: 'library' })),
    );
  }
  const upstream: { error?: Error | undefined; manifest: object } = { manifest: IMAGE };
  const answer = <T>(value: T) =>
    upstream.error ? Promise.reject(upstream.error) : Promise.resolve(value);
  const remote: Remote = {
    hasWeb: () => reach === 'web',
    manifest: () => {
      const bytes = Buffer.from(JSON.stringify({ ...upstream.manifest, from: 'upstream' }));
      return answer({ digest: DIGEST, mediaType: 'application/json', bytes });
    },
    blob: () => answer({ size: 0, send: () => Promise.resolve() }),
    tags: () => answer([]),
    lend: () => undefined,
  };
  const store = new Store(join(folder, 'own'), [join(folder, 'library')], Infinity);
  const accounts = new Accounts(join(folder, 'accounts.json'), undefined);
  const answers = new Answers(store, accounts, reach === 'offline' ? undefined : remote, [
    'mine:1',
  ]);
  const server = createServer((request, response) => void answers.answer(request, response));
  const site = `http://127.0.0.1:${await listen(server)}`;
  const ask = async (path: string, method = 'GET', actions = 'pull') => {
    const issued = await fetch(`${site}/token?scope=repository:a:${actions}`);
    const { token } = (await issued.json()) as { token: string };
    return fetch(`${site}/v2/${path}`, { method, headers: { authorization: `Bearer ${token}` } });
  };
  const sourceOf = async (path: string, actions?: string) =>
    ((await (await ask(path, 'GET', actions)).json()) as { from?: string }).from;
  const record = () =>
    answers.pulls.all.map(
      ({ repository, tag = '', failure, builtIn }) =>
        `${repository}:${tag} ${failure ?? `built in, ${builtIn}`}`,
    );
  return { answers, upstream, ask, sourceOf, record };
}

test("only a cluster without the web keeps the labs' Python, with a notice", async () => {
  const notices = new BuiltInNotices();
  const images = await startHub('images');
  expect(await images.sourceOf(PYTHON)).toBe('library');
  expect(await images.sourceOf('library/python/manifests/latest')).toBe('upstream');
  expect(notices.take(images.answers.pulls.all)).toMatchObject([
    { subject: 'python:3.13-alpine', text: expect.stringContaining('install Flask') },
  ]);
  await images.ask(PYTHON);
  expect(notices.take(images.answers.pulls.all)).toBeUndefined();
  const web = await startHub('web');
  expect([await web.sourceOf(PYTHON), web.record()]).toEqual(['upstream', []]);
});

test('every built-in image that replaces an official one is recorded, with the reason', async () => {
  const offline = await startHub('offline');
  for (const path of [ALPINE, 'lab/shop/manifests/latest', 'library/mine/manifests/1'])
    expect(await offline.sourceOf(path)).toBe('library');
  expect(offline.record()).toEqual(['alpine:latest built in, offline']);
  const online = await startHub('web');
  online.upstream.error = rateLimited();
  expect(await online.sourceOf(ALPINE)).toBe('library');
  online.upstream.error = undefined;
  expect(await online.sourceOf(ALPINE)).toBe('upstream');
  expect(online.record()).toEqual(['alpine:latest built in, rate-limit']);
});

test('a failed pull is recorded with its reason', async () => {
  const { answers, upstream, ask, record } = await startHub('images');
  const platform = { os: 'linux', architecture: 'mips' };
  upstream.manifest = { schemaVersion: 2, manifests: [{ digest: DIGEST, platform }] };
  await ask('a/pi/manifests/1');
  upstream.error = rateLimited();
  await ask('library/ubuntu/manifests/latest', 'HEAD');
  upstream.error = unknownManifest('bookwrom');
  await ask('library/debian/manifests/bookwrom');
  upstream.error = new RegistryRefusal(502, 'UNAVAILABLE', 'connection reset');
  await ask(`library/httpd/blobs/${DIGEST}`);
  answers.limited = true;
  await ask(ALPINE);
  expect(record()).toEqual([
    'a/pi:1 no-platform',
    'ubuntu:latest rate-limit',
    'debian:bookwrom no-tag',
    'httpd: unreachable',
    'alpine:latest login-limit',
  ]);
  upstream.error = undefined;
  await ask(`library/httpd/blobs/${DIGEST}`);
  expect(record()).not.toContain('httpd: unreachable');
});

test("a push's token reads public manifests, but its questions stay in the cluster", async () => {
  const { ask, sourceOf, record } = await startHub('images');
  const debian = 'library/debian/manifests/latest';
  expect(await sourceOf(debian, 'push,pull')).toBe('upstream');
  expect((await ask(debian, 'HEAD', 'push,pull')).status).toBe(401);
  expect((await ask(`library/debian/blobs/${DIGEST}`, 'HEAD', 'push,pull')).status).toBe(404);
  expect(record()).toEqual([]);
});
