import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { jsonRequest } from '../../api/index.ts';
import { decodeUtf8 } from '../../lib/base/index.ts';
import { askAnyEngine, openAtAnyEngine } from './api-version.ts';

const folder = mkdtempSync(join(tmpdir(), 'engine-'));
const socket = join(folder, 'docker.sock');
/** A mock engine that rejects API version 1.41 as too old, as Docker 29.0 does. */
const engine = createServer(({ url = '' }, response) => {
  const message =
    'client version 1.41 is too old. Minimum supported API version is 1.44, please upgrade your client to a newer version';
  if (url.startsWith('/v1.41/')) response.writeHead(400).end(JSON.stringify({ message }));
  else response.writeHead(url.endsWith('wrong') ? 400 : 200).end(url);
});
beforeAll(() => once(engine.listen(socket), 'listening'));
afterAll(() => {
  engine.close();
  rmSync(folder, { recursive: true, force: true });
});

it.each([
  ['/v1.41/swarm', '200 /v1.44/swarm'],
  ['/v1.41/wrong', '400 /v1.44/wrong'],
  ['/v1.50/swarm', '200 /v1.50/swarm'],
  ['/v1.50/wrong', '400 /v1.50/wrong'],
])('requests %s with an API version that the engine supports', async (path, answer) => {
  const call = jsonRequest('GET', path);
  const { status, body } = await askAnyEngine(socket, call, 60_000);
  expect(`${status} ${decodeUtf8(body)}`).toBe(answer);
  const heard: unknown[] = [];
  await new Promise<void>((end) =>
    openAtAnyEngine(socket, call, {
      head: (head) => heard.push(head.status),
      data: (bytes) => heard.push(decodeUtf8(bytes)),
      end,
    }),
  );
  expect(heard.join(' ')).toBe(answer);
});

it('also retries when the rejection has no body', async () => {
  const { status } = await askAnyEngine(socket, jsonRequest('HEAD', '/v1.41/swarm'), 60_000);
  expect(status).toBe(200);
});
