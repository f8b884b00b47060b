/**
 * A static web server behind a slow link, which counts the bytes that it sends. A browser's own throttling
 * applies to each worker separately, whereas all requests share this link.
 */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { lookup } from 'mrmime';
import { releasedFile } from '../src/host/node/releases.ts';

const PIECE_BYTES = 16_384;

/** Serves `folder` and the files of earlier releases, with gzip, on a free port. */
export async function serveSlowly(folder: string, bitsPerSecond: number) {
  const compressed = new Map<string, Buffer>();
  let freeAtMs = 0;
  const site = {
    /** Bytes of response bodies sent so far. */
    sent: 0,
    /** The gzipped files that were requested, by path. */
    files: compressed as ReadonlyMap<string, Buffer>,
    /** Paths that get "not found". */
    withheld: undefined as RegExp | undefined,
  };

  async function send(body: Buffer, response: ServerResponse): Promise<void> {
    for (let at = 0; at < body.length && !response.destroyed; at += PIECE_BYTES) {
      const piece = body.subarray(at, at + PIECE_BYTES);
      freeAtMs = Math.max(freeAtMs, performance.now()) + (piece.length * 8000) / bitsPerSecond;
      await sleep(Math.max(0, freeAtMs - performance.now()));
      site.sent += piece.length;
      response.write(piece);
    }
    response.end();
  }

  function compress(path: string): Buffer | undefined {
    const file = join(folder, path);
    const isBuilt = extname(file) !== '' && existsSync(file);
    const content = isBuilt ? readFileSync(file) : releasedFile(path.slice(1));
    return content && gzipSync(content);
  }

  const server = createServer((request, response) => {
    const path = new URL(request.url!, 'http://localhost').pathname.replace(/\/$/, '/index.html');
    const body = site.withheld?.test(path) ? undefined : (compressed.get(path) ?? compress(path));
    if (!body) {
      response.writeHead(404).end();
      return;
    }
    compressed.set(path, body);
    response.writeHead(200, {
      'Content-Type': lookup(path) ?? 'application/octet-stream',
      'Content-Encoding': 'gzip',
      'Content-Length': body.length,
      'Cache-Control': path.startsWith('/assets/') ? 'max-age=31536000, immutable' : 'no-cache',
    });
    void send(body, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return Object.assign(site, {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: () => server.close().closeAllConnections(),
  });
}
