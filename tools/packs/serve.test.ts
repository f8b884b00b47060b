import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { whyLeftOut } from '../../src/host/packs/left-out.ts';
import { WHY_NO_PACK } from '../../src/host/node/page-folder.ts';
import { packServer } from './serve.ts';

test('a request waits for its pack, and a missing pack is explained and tried again', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-serve-'));
  const available = ['a'];
  const { handle } = packServer(folder, ['a', 'b'], async () => {
    await sleep(10);
    for (const pack of available) writeFileSync(join(folder, `${pack}.pack`), pack);
  });
  const server = createServer((request, response) =>
    handle(request, response, () => response.end()),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close().closeAllConnections();
    rmSync(folder, { recursive: true });
  });
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const get = (pack: string) => fetch(`${site}/packs/${pack}.pack`);

  expect(await (await get('a')).text()).toBe('a');
  const { status, headers } = await get('b');
  expect([status, headers.get('Cache-Control')]).toEqual([404, 'no-store']);
  expect(await whyLeftOut(`${site}/assets/cluster.js`)).toBe(WHY_NO_PACK);
  available.push('b');
  expect(await (await get('b')).text()).toBe('b');
  expect(await whyLeftOut(`${site}/assets/cluster.js`)).toBeUndefined();
});
