/** Image listings, read by real threads from a server that plays the engine. */
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { decodeUtf8, encodeUtf8 } from '../../lib/base/index.ts';
import { writeTar } from '../../lib/go-compat/index.ts';
import { lookAtImage } from './image-listings.ts';

const digestOf = (data: Uint8Array) => `sha256:${createHash('sha256').update(data).digest('hex')}`;
const tarOf = (files: Record<string, Uint8Array>) =>
  writeTar(
    Object.entries(files).map(([name, data]) => ({
      ...({ type: 'file', mode: 0o644, uid: 0, gid: 0, mtimeSeconds: 0 } as const),
      name,
      data,
    })),
  );

const LAYER = tarOf({ 'etc/motd': encodeUtf8('hello'), large: new Uint8Array(5_000_000) });
const CONFIG = encodeUtf8(JSON.stringify({ rootfs: { diff_ids: [digestOf(LAYER)] } }));

/** Starts an engine that has the image, but with `layer` as its contents. */
async function engineWith(layer: Uint8Array) {
  const folder = mkdtempSync(join(tmpdir(), 'drydock-listings-'));
  const manifest = encodeUtf8(JSON.stringify([{ Config: 'config', Layers: ['layer.tar'] }]));
  const archive = tarOf({ config: CONFIG, 'layer.tar': layer, 'manifest.json': manifest });
  const engine = { socket: join(folder, 'api.sock'), saves: 0 };
  const server = createServer(({ url }, answer) => {
    const isSave = url!.endsWith('/get');
    engine.saves += Number(isSave);
    answer.end(isSave ? archive : '{}');
  });
  await new Promise<void>((resolve) => server.listen(engine.socket, resolve));
  onTestFinished(() => {
    server.close();
    rmSync(folder, { recursive: true, force: true });
  });
  return engine;
}

test('a layer is listed once for the whole class, unless it differs from its digest', async () => {
  const look = async ({ socket }: { socket: string }, path?: string) =>
    (await lookAtImage(socket, digestOf(CONFIG), digestOf(LAYER), path)).body;
  const namesIn = (body: Uint8Array) =>
    (JSON.parse(gunzipSync(body).toString()) as { name: string }[]).map(({ name }) => name);
  const damaged = await engineWith(tarOf({ other: encodeUtf8('') }));
  const first = await engineWith(LAYER);
  const second = await engineWith(LAYER);
  expect(namesIn(await look(damaged))).toEqual(['other']);
  const [listing] = await Promise.all([look(first), look(first)]);
  expect(namesIn(listing)).toEqual(['etc/motd', 'large']);
  expect(listing.length).toBeLessThan(500);
  expect(await look(second)).toEqual(listing);
  expect([first.saves, second.saves]).toEqual([1, 0]);
  expect(decodeUtf8(await look(second, '/etc/motd'))).toBe('hello');
}, 60_000);
