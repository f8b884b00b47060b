import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import fastify from 'fastify';
import { expect, onTestFinished, test } from 'vitest';
import { BUILD_NAMES, pathsOfBuild, releasedFile } from '../host/node/releases.ts';
import { serveStaticFiles } from './static-files.ts';

const SCRIPT = 'console.log("hello");\n'.repeat(500);

async function site() {
  const root = mkdtempSync(join(tmpdir(), 'drydock-static-'));
  // Windows can't remove the folder until the server has closed the file that it sent.
  onTestFinished(() => rm(root, { recursive: true, maxRetries: 5 }));
  mkdirSync(join(root, 'assets'));
  writeFileSync(join(root, 'index.html'), '<p>one</p>');
  writeFileSync(join(root, 'assets/a.js'), SCRIPT);
  writeFileSync(join(root, 'assets/a.woff2'), 'font');
  const server = fastify();
  await serveStaticFiles(server, { root });
  const get = (url: string, accepted = 'gzip, deflate', more = {}) =>
    server.inject({ url, headers: { 'accept-encoding': accepted, ...more } });
  return { root, get };
}

test('a text file is compressed, every time', async () => {
  const { get } = await site();
  for (const { headers, rawPayload } of [await get('/assets/a.js'), await get('/assets/a.js?x')]) {
    expect(headers).toMatchObject({
      'content-encoding': 'gzip',
      'content-length': String(rawPayload.length),
      'cache-control': expect.stringContaining('immutable'),
      vary: 'Accept-Encoding',
    });
    expect(gunzipSync(rawPayload).toString()).toBe(SCRIPT);
  }
  expect((await get('/assets/a.woff2')).body).toBe('font');
});

test.each(['', 'br', 'identity', 'gzip;q=0', 'br, gzip ; q=0.0, deflate'])(
  'a client that accepts %j gets the plain file',
  async (accepted) => {
    const { get } = await site();
    expect((await get('/assets/a.js', accepted)).body).toBe(SCRIPT);
  },
);

test('a changed file is compressed again, and an unchanged one gets "not modified"', async () => {
  const { root, get } = await site();
  const { headers } = await get('/', 'br, GZIP;q=0.5');
  expect(headers).toMatchObject({ 'content-encoding': 'gzip', 'cache-control': 'no-cache' });
  expect((await get('/', 'gzip', { 'if-none-match': headers.etag })).statusCode).toBe(304);
  writeFileSync(join(root, 'index.html'), '<p>another</p>');
  expect(gunzipSync((await get('/')).rawPayload).toString()).toBe('<p>another</p>');
});

test('a range and a missing file are not compressed', async () => {
  const { get } = await site();
  expect((await get('/assets/a.js', 'gzip', { range: 'bytes=0-6' })).body).toBe('console');
  expect((await get('/assets/b.js')).json()).toMatchObject({ statusCode: 404 });
});

test.each(['/manual', '/manual/'])('%s leads to the first page of the manual', async (path) => {
  const { headers } = await (await site()).get(path);
  expect(new URL(headers.location!, `http://a/b${path}`).pathname).toBe('/b/manual/index.html');
});

test("an earlier release's script comes from its archive", async () => {
  const { get } = await site();
  const path = pathsOfBuild(BUILD_NAMES[0]!)[0]!;
  const { headers, rawPayload } = await get(`/${path}?x`);
  expect(headers).toMatchObject({
    'content-encoding': 'gzip',
    'content-type': expect.stringContaining('text/javascript'),
    'cache-control': expect.stringContaining('immutable'),
  });
  for (const bytes of [gunzipSync(rawPayload), (await get(`/${path}`, '')).rawPayload])
    expect(bytes.equals(releasedFile(path)!)).toBe(true);
  for (const missing of ['/machines/none.js', '/packs/none.pack', '/packs/constructor.pack'])
    expect((await get(missing)).statusCode).toBe(404);
});
