/** Static files for Drydock's own servers. Text files are sent with gzip, and each is compressed only once. */
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import files, { type FastifyStaticOptions } from '@fastify/static';
import type { FastifyInstance, FastifyReply } from 'fastify';

/** Files that aren't compressed already, as fonts, pictures and packs are. */
const TEXT = /\.(html|css|js|ts|json|svg|txt|md|webmanifest)$/;
/** Folders whose files have a content hash in their names. */
const NAMED_BY_CONTENT = /^\/(assets|machines|packs)\//;
const LASTING = 'public, max-age=31536000, immutable';

const acceptsGzip = (header = '') => /(^|,)\s*gzip\s*(?!\s|;\s*q=0(\.0*)?\s*(,|$))/i.test(header);

export interface StaticFiles extends Pick<FastifyStaticOptions, 'index'> {
  readonly root: string;
  /** The Cache-Control header for files without a content hash in their names. */
  readonly cache?: string;
}

export async function serveStaticFiles(
  server: FastifyInstance,
  { cache = 'no-cache', ...options }: StaticFiles,
): Promise<void> {
  const paths = new WeakMap<FastifyReply, string>();
  const compressed = new Map<string, { tag: unknown; body: Promise<Buffer> }>();

  /** The ETag changes with the file, as it does when the page is rebuilt under a running server. */
  function compress(path: string, tag: unknown): Promise<Buffer> {
    const known = compressed.get(path);
    if (known && known.tag === tag) return known.body;
    const body = readFile(path).then((bytes) => promisify(gzip)(bytes));
    compressed.set(path, { tag, body });
    body.catch(() => compressed.delete(path));
    return body;
  }

  server.addHook('onSend', async (request, reply, payload) => {
    const path = paths.get(reply);
    if (path === undefined || !TEXT.test(path)) return payload;
    void reply.header('Vary', 'Accept-Encoding');
    const isWhole = reply.statusCode === 200 && request.method === 'GET';
    if (!isWhole || !acceptsGzip(request.headers['accept-encoding'])) return payload;
    if (payload instanceof Readable) payload.destroy();
    const body = await compress(path, reply.getHeader('ETag'));
    void reply.headers({ 'Content-Encoding': 'gzip', 'Content-Length': body.length });
    return body;
  });
  // The manual's links are relative, so its first page must be opened inside its folder.
  server.get('/manual', (_request, reply) => reply.redirect('manual/index.html'));
  server.get('/manual/', (_request, reply) => reply.redirect('index.html'));
  serveCompactFiles(server);
  await server.register(files, {
    ...options,
    cacheControl: false,
    setHeaders(reply, path) {
      paths.set(reply, path);
      const isLasting = NAMED_BY_CONTENT.test(reply.request.url);
      void reply.header('Cache-Control', isLasting ? LASTING : cache);
    },
  });
}

/** Answers requests for the files that the page's folder lacks because they are in archives. */
function serveCompactFiles(server: FastifyInstance): void {
  const compressed = new Map<string, Promise<Buffer>>();

  server.setNotFoundHandler(async ({ method, url, headers }, reply) => {
    const [path = ''] = url.slice(1).split('?');
    const isScript = path.endsWith('.js');
    const isGzipped = isScript && acceptsGzip(headers['accept-encoding']);
    const read = async () => {
      if (isGzipped && compressed.has(path)) return compressed.get(path);
      // The first page needs no archive, so it doesn't wait for this code.
      const { compactFile } = await import('../host/node/compact-files.ts');
      const bytes = await compactFile(path);
      if (!bytes || !isGzipped) return bytes;
      if (!compressed.has(path)) compressed.set(path, promisify(gzip)(bytes));
      return compressed.get(path);
    };
    try {
      const body = ['GET', 'HEAD'].includes(method) ? await read() : undefined;
      if (!body) return reply.code(404).send({ error: 'Not Found', statusCode: 404 });
      if (isGzipped) void reply.header('Content-Encoding', 'gzip');
      return reply
        .type(isScript ? 'text/javascript; charset=utf-8' : 'application/octet-stream')
        .headers({ 'Cache-Control': LASTING, Vary: 'Accept-Encoding' })
        .send(body);
    } catch (error) {
      console.error((error as Error).message);
      // Visitors aren't told the server's folders.
      return reply.code(500).send("This file's archive is damaged. The server's log names it.");
    }
  });
}
