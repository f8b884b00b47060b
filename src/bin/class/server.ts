/**
 * The web server of a live class: the page, the WebSockets, and the upload of a run that a student agreed to show.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import fastify, { type FastifyRequest } from 'fastify';
import { reachableName, reachableNames } from '../../backend/reachable-name.ts';
import { serveStaticFiles } from '../../backend/static-files.ts';
import { snapshotFiles, type SourceSnapshot } from '../../host/node/snapshots.ts';
import { FILES_PATH, JOIN_HASH, LIMITS, RUN_PATH } from '../../labs/class/index.ts';
import { LAB_RELEASES } from '../../labs/released/releases.ts';
import { PAGE } from '../page.ts';
import { Classroom } from './classroom.ts';
import { serveSockets } from './sockets.ts';
import type { ClassStore } from './store.ts';
import { serveBook, serveCopies, serveWork, tokenOf } from './work-routes.ts';

export interface ListenOptions {
  readonly host: string;
  readonly port: number;
  /** The host name that students use, instead of the computer's IP address. */
  readonly name?: string | undefined;
  readonly tls?: { readonly cert: Buffer; readonly key: Buffer } | undefined;
  readonly snapshots?: readonly SourceSnapshot[];
}

/**
 * Browsers cache the page for four hours, so that a student can reopen it while the teacher's computer is
 * unreachable.
 */
const PAGE_CACHE = 'max-age=14400';
/** A laptop can get a new address while the class is running. */
const ADDRESS_CHECK_MS = 5000;

export async function startClass(store: ClassStore, options: ListenOptions) {
  const { host, port, name, tls, snapshots = [] } = options;
  const classroom = new Classroom(store);
  const app = fastify({ https: tls ?? null, forceCloseConnections: true, requestTimeout: 60_000 });
  const closeSockets = serveSockets(app.server, classroom);
  await serveStaticFiles(app, { root: PAGE, cache: PAGE_CACHE });
  app.get<{ Querystring: { lang?: string } }>('/join', ({ query: { lang } }, reply) =>
    reply.redirect(`/${lang ? `?lang=${encodeURIComponent(lang)}` : ''}${JOIN_HASH}`),
  );
  const files = pageFiles();
  app.get(FILES_PATH, () => files);
  for (const [path, content] of snapshotFiles(snapshots)) app.get(`/${path}`, () => content);
  serveWork(app, classroom, store);
  serveCopies(app, classroom, store);
  serveBook(app, classroom, store);
  const senderOf = (request: FastifyRequest) => classroom.askedStudent(tokenOf(request));
  app.post(RUN_PATH, {
    bodyLimit: LIMITS.runBytes,
    // Reject an upload that the teacher didn't ask for before its body is read.
    onRequest: async (request, reply) => (senderOf(request) ? undefined : reply.code(403).send()),
    handler: (request, reply) => {
      const student = senderOf(request);
      const hash = request.body;
      if (!student || typeof hash !== 'string' || !/^#run=[\w-]+$/.test(hash))
        return reply.code(400).send();
      classroom.passRun(student, hash);
      return reply.code(204).send();
    },
  });
  await app.listen({ host, port });
  const own = (app.server.address() as AddressInfo).port;
  const scheme = tls ? 'https' : 'http';
  const locate = () => {
    const names = name === undefined ? reachableNames(host) : [name];
    classroom.moveTo(names.map((each) => `${scheme}://${each}:${own}/join`));
  };
  locate();
  const timer = setInterval(locate, ADDRESS_CHECK_MS);
  // Without TLS, use the loopback address in the teacher's link, so that the secret in that link doesn't
  // cross the network unencrypted.
  const local = !tls && /^(0\.0\.0\.0|::)$/.test(host) ? '127.0.0.1' : reachableName(host);
  return {
    classroom,
    teacherLink: `${scheme}://${(tls && name) ?? local}:${own}/?teach#${store.state.secret}`,
    async close() {
      clearInterval(timer);
      closeSockets();
      await app.close();
    },
  };
}

/**
 * Lists the page's assets and Python's library, smallest first, so that a student's browser caches the lab guide's
 * code before the much larger language runtimes. The labs of earlier releases come last.
 */
function pageFiles(): string[] {
  const filesIn = (folder: string) =>
    existsSync(join(PAGE, folder))
      ? readdirSync(join(PAGE, folder)).map((name) => `${folder}/${name}`)
      : [];
  const python = filesIn('packs').filter((path) => path.startsWith('packs/cpython-'));
  return [...filesIn('assets'), ...python]
    .map((path) => ({ path, size: statSync(join(PAGE, path)).size }))
    .sort((a, b) => a.size - b.size)
    .map(({ path }) => path)
    .concat(LAB_RELEASES.map(({ path }) => path));
}
