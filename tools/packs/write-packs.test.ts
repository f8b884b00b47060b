/** Packing with the real npm, from a registry on the loopback interface that has one package. */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { writeTar } from '../../src/lib/go-compat/index.ts';
import { writePacks } from './write-packs.ts';

const ABOUT = { name: 'here', version: '1.0.0', license: 'MIT' };
const FILE = { type: 'file', mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0 } as const;
const data = Buffer.from(JSON.stringify(ABOUT));
const tarball = gzipSync(writeTar([{ ...FILE, name: 'package/package.json', data }]));
const integrity = `sha512-${createHash('sha512').update(tarball).digest('base64')}`;

/** It runs in a thread, because packing blocks this one. */
const REGISTRY = `const { parentPort, workerData: { about, tarball } } = require('node:worker_threads');
  const server = require('node:http').createServer(({ url, headers }, response) => {
    const dist = { tarball: 'http://' + headers.host + url + '/files/1.tgz' };
    if (url.endsWith('/here')) response.end(JSON.stringify({ name: 'here', versions: { '1.0.0': { ...about, dist } } }));
    else if (url.endsWith('/here/files/1.tgz')) response.end(tarball);
    else response.writeHead(404).end('{}');
  });
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));`;

test.each([
  ['its own tarball paths', ''],
  ['a URL that npm refuses to print', '123e4567-e89b-42d3-a456-426614174000/'],
])('an unavailable package costs only its pack, on a mirror with %s', async (_what, path) => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-mirror-'));
  const registry = new Worker(REGISTRY, {
    eval: true,
    execArgv: [],
    workerData: { about: ABOUT, tarball },
  });
  const printed = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(async () => {
    printed.mockRestore();
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
    await registry.terminate();
  });
  const [port] = (await once(registry, 'message')) as [number];
  const settings = {
    registry: `http://127.0.0.1:${port}/${path}`,
    cache: join(folder, 'cache'),
    noproxy: '127.0.0.1',
  };
  for (const [key, value] of Object.entries(settings))
    for (const name of [`npm_config_${key}`, `NPM_CONFIG_${key.toUpperCase()}`])
      vi.stubEnv(name, value);

  const recipes = new Map([
    ['gone', [{ name: 'gone', version: '1.0.0' }]],
    ['here', [{ ...ABOUT, integrity }]],
  ]);
  const written = writePacks(recipes, join(folder, 'packs'));
  expect(readdirSync(join(folder, 'packs'))).toEqual([`${written.get('here')}.pack`]);
  expect(printed.mock.calls).toEqual([[expect.stringContaining('could not download gone@1.0.0.')]]);
});
