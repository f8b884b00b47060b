/** Tests for the Hub over HTTP, as an engine uses it: what it accepts and what it rejects. */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Accounts } from './accounts.ts';
import { Answers } from './answers.ts';
import { Store } from './store.ts';

const folder = mkdtempSync(join(tmpdir(), 'hub-'));
const accounts = new Accounts(join(folder, 'accounts.json'), undefined);
const answers = new Answers(new Store(folder, [], 1000), accounts);
const server = createServer((request, response) => void answers.answer(request, response));
let site = '';

beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

const digestOf = (text: string) => `sha256:${createHash('sha256').update(text).digest('hex')}`;

function ask(user: string, method: string, path: string, body?: string): Promise<Response> {
  const headers = { authorization: `Bearer ${accounts.tokenFor(user).token}` };
  return fetch(site + path, { method, headers, ...(body === undefined ? {} : { body }) });
}

async function push(user: string, repository: string, text: string, digest = digestOf(text)) {
  const begun = await ask(user, 'POST', `/v2/${repository}/blobs/uploads/`);
  if (begun.status !== 202) return begun.status;
  const place = begun.headers.get('location')!;
  await ask(user, 'PATCH', place, text);
  return (await ask(user, 'PUT', `${place}?digest=${digest}`)).status;
}

it('creates an account for a new name, then requires its password', () => {
  expect(accounts.admit({ name: 'alice', password: 'harbour' })).toBe(true);
  expect(accounts.admit({ name: 'alice', password: 'harbor' })).toBe(false);
  expect(accounts.admit({ name: '../x', password: 'harbour' })).toBe(false);
});

it('stores pushed data for its own repository only', async () => {
  expect(await push('alice', 'alice/app', 'layer')).toBe(201);
  const layer = digestOf('layer');
  expect((await ask('', 'HEAD', `/v2/alice/app/blobs/${layer}`)).status).toBe(200);
  expect((await ask('', 'HEAD', `/v2/alice/other/blobs/${layer}`)).status).toBe(404);
  const mount = `/v2/alice/other/blobs/uploads/?mount=${layer}&from=alice/app`;
  expect((await ask('alice', 'POST', mount)).status).toBe(201);
  expect(await (await ask('', 'GET', `/v2/alice/other/blobs/${layer}`)).text()).toBe('layer');
});

it('serves an image by tag once it is complete', async () => {
  const config = { digest: digestOf('settings') };
  const manifest = JSON.stringify({ config, layers: [{ digest: digestOf('layer') }] });
  const place = '/v2/alice/app/manifests/1';
  expect((await ask('alice', 'PUT', place, manifest)).status).toBe(400);
  await push('alice', 'alice/app', 'settings');
  expect((await ask('alice', 'PUT', place, manifest)).status).toBe(201);
  expect(await (await ask('', 'GET', place)).text()).toBe(manifest);
  const mediaType = 'application/vnd.docker.distribution.manifest.list.v2+json';
  const listOf = (text: string) =>
    JSON.stringify({ mediaType, manifests: [{ digest: digestOf(text) }] });
  expect((await ask('alice', 'PUT', `${place}-all`, listOf('another'))).status).toBe(400);
  expect((await ask('alice', 'PUT', `${place}-all`, listOf(manifest))).status).toBe(201);
  expect((await ask('', 'GET', `${place}-all`)).headers.get('content-type')).toBe(mediaType);
});

it("rejects invalid data, other users' repositories, oversized uploads and invalid names", async () => {
  expect(await push('alice', 'alice/app', 'text', digestOf('another'))).toBe(400);
  expect(await push('bobby', 'alice/app', 'text')).toBe(403);
  expect(await push('', 'alice/app', 'text')).toBe(403);
  expect(await push('alice', 'alice/app', 'x'.repeat(2000))).not.toBe(201);
  expect((await ask('alice', 'GET', '/v2/alice/%2e%2e/blobs/x')).status).toBe(404);
  expect((await fetch(`${site}/v2/`)).status).toBe(401);
});

it('makes containerd fall back from OAuth to the token request that the Hub supports', async () => {
  const body = new URLSearchParams({ grant_type: 'password', username: 'alice' });
  expect((await fetch(`${site}/token`, { method: 'POST', body })).status).toBe(404);
  expect(await (await fetch(`${site}/token`)).json()).toHaveProperty('token');
});

it("serves a tag from the newest library, and still has an older library's digests", () => {
  const [newer, older] = ['newer', 'older'].map((name) => {
    const path = join(folder, name);
    const digest = new Store(path, [], 1000).putManifest('library/nginx', '1', Buffer.from(name));
    return { path, digest };
  });
  const store = new Store(join(folder, 'cluster'), [newer!.path, older!.path], 1000);
  expect(store.resolve('library/nginx', '1')).toBe(newer!.digest);
  expect(store.text(older!.digest)).toBe('older');
});

it("keeps a pushed image's shared layers after an upgrade deletes the shared store", () => {
  const shared = join(folder, 'shared');
  const own = join(folder, 'own');
  const digest = new Store(shared, [], 5).putManifest('library/a', 'v1', Buffer.from('layer'));
  new Store(own, [shared], 5).mark('alice/app', digest);
  rmSync(shared, { recursive: true });
  const store = new Store(own, [], 5);
  expect(store.text(digest)).toBe('layer');
  // The quota is still unused.
  expect(() => store.append(store.begin(), Buffer.from('12345'))).not.toThrow();
});
