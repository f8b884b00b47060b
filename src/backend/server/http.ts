/**
 * The backend's HTTP endpoints: the page, its WebSocket, `/healthz` and `/metrics`. Everything involving real
 * clusters requires a member's cookie; the page itself is public.
 */
import { english } from '../../lib/base/index.ts';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import websocket from '@fastify/websocket';
import fastify, { type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import { MESSAGE_MAX_BYTES } from '../../host/index.ts';
import type { Options } from '../options.ts';
import { serveStaticFiles } from '../static-files.ts';
import { isOwnOrigin, ownerFor, type Access } from './access.ts';
import { serveArchives } from './archives.ts';
import type { Audit } from './audit.ts';
import { serveClass } from './classroom.ts';
import type { Clusters, Listener } from './clusters.ts';
import { keepAlive, partWithAll } from './heartbeat.ts';
import { identify } from './joining.ts';
import { metricsOf } from './metrics.ts';
import { turnAway } from './notice-page.ts';
import { PageLink } from './page-link.ts';
import { serveReset } from './reset.ts';
import { WebSites } from './web-sites.ts';

export interface HttpSetup {
  readonly options: Options;
  /** Folder of the built page. */
  readonly page: string;
  readonly access: Access;
  readonly clusters: Clusters;
  readonly audit: Audit;
}

/** The maximum number of failed joins per address per minute. */
const JOINS_MAX = 10;
const MINUTE_MS = 60_000;
export const LINK_ENDED = english`This link is no longer valid. Ask for a new one.`;

export async function startHttpServer(setup: HttpSetup): Promise<FastifyInstance> {
  const { options, page } = setup;
  const { cert, key } = options;
  const tls = cert === '' ? null : { cert: readFileSync(cert), key: readFileSync(key) };
  // Trust X-Forwarded-For only if a public address is configured, and only from a reverse proxy on this host.
  // Otherwise any client could forge its address.
  const trustProxy = options.public === '' ? false : 'loopback';
  const server = fastify({
    https: tls,
    bodyLimit: 1 << 20,
    trustProxy,
  }) as unknown as FastifyInstance;
  server.addHook('onSend', async (_request, reply) => {
    void reply.headers({
      'X-Frame-Options': 'DENY',
      'X-Content-Type-Options': 'nosniff',
      'Referrer-Policy': 'no-referrer',
    });
  });
  await server.register(websocket, {
    options: { maxPayload: MESSAGE_MAX_BYTES },
    preClose: partWithAll,
  });
  await serveStaticFiles(server, { root: page, index: false });
  servePage(server, setup);
  serveClusters(server, setup);
  const { port, listen } = options;
  new WebSites(
    { port, listen, tls, publicOrigin: options.public },
    setup.access,
    setup.clusters,
  ).serve(server);
  serveArchives(server, setup);
  serveReset(server, setup);
  serveClass(server, setup);
  serveState(server, setup);
  await server.listen({ port, host: listen });
  return server;
}

/** Serves the web page, with a `data-backend` attribute that makes it offer real engines. */
function servePage(server: FastifyInstance, setup: HttpSetup): void {
  const { page, access, audit, options, clusters } = setup;
  const text = readFileSync(join(page, 'index.html'), 'utf8');
  const failures = new Map<string, number>();
  setInterval(() => failures.clear(), MINUTE_MS).unref();
  const send = (reply: FastifyReply, marks: readonly string[]) =>
    reply.type('text/html').send(text.replace('<html', `<html ${marks.join(' ')}`));
  const index = ({ headers, query }: FastifyRequest, reply: FastifyReply) => {
    const member = access.member(headers);
    const isTeacher = member?.role === 'teacher';
    const owner = member && ownerFor(member, query);
    const level = owner && clusters.levelOf?.(owner, isTeacher && owner === member.id);
    const marks = [
      `data-backend="${clusters.kindFor(member?.role)}"`,
      ...(isTeacher && clusters.list ? ['data-class="yes"'] : []),
      ...(level ? [`data-online="${level}"`] : []),
    ];
    return send(reply, marks);
  };
  server.get('/index.html', index);
  server.get<{ Querystring: { join?: string; as?: string } }>('/', (request, reply) => {
    const { join: token, as: answer } = request.query;
    if (token === undefined) return index(request, reply);
    const member = access.join(token);
    if (!member) {
      // Only invalid links are rate-limited. A whole class may share one IP address, so a valid link must
      // work no matter how often others have failed.
      const failed = (failures.get(request.ip) ?? 0) + 1;
      failures.set(request.ip, failed);
      return failed > JOINS_MAX
        ? turnAway(reply, 429, 'Too many attempts with invalid links. Try again in a minute.')
        : turnAway(reply, 403, LINK_ENDED);
    }
    const joining = identify(setup, member, request.headers, answer);
    if ('choices' in joining) {
      // The choices have only numbers and IDs that this server signed, so they need no escaping.
      const mark = `data-earlier='${JSON.stringify(joining.choices)}'`;
      return send(reply.header('Cache-Control', 'no-store'), [`data-backend="rooms"`, mark]);
    }
    const { member: kept, remembered } = joining;
    audit.note(kept.id, 'join', `${kept.role} from ${request.ip}`);
    const rest = new URLSearchParams(request.query);
    rest.delete('join');
    rest.delete('as');
    const address = rest.size > 0 ? `/?${rest}` : '/';
    const isSecure = options.cert !== '' || options.public.startsWith('https:');
    // By default, a login doesn't last as long as its cluster, because the browser may be shared.
    const loginMs = Math.max(options.total, options.protect > 0 ? 0 : options.keep);
    const cookies = [
      access.cookie(kept, isSecure, loginMs),
      access.usersCookie(remembered, isSecure),
    ];
    return reply.header('Set-Cookie', cookies).redirect(address);
  });
}

function serveClusters(server: FastifyInstance, { access, clusters, options }: HttpSetup): void {
  server.get('/cluster', { websocket: true }, (socket, request) => {
    const member = access.member(request.headers);
    if (!member || !isOwnOrigin(request.headers, options.public)) {
      const why = english`To use real mode, open the link that Drydock printed at startup`;
      socket.close(1008, why);
      return;
    }
    const send = (message: object) => socket.send(JSON.stringify({ batch: [message] }));
    const listener: Listener = {
      from: request.ip,
      notice: (text) => send({ kind: 'notice', text }),
      ended: (message) => send({ kind: 'failure', message }),
    };
    const owner = ownerFor(member, request.query);
    const session =
      owner === member.id || !clusters.lookInto
        ? clusters.of(member.id, listener, member.role)
        : clusters.lookInto(owner, listener);
    keepAlive(socket);
    const link = new PageLink(socket, session);
    const isWelcome = () => {
      if (access.member(request.headers)) return true;
      socket.close(1008, LINK_ENDED);
      return false;
    };
    access.roster.watchers.add(isWelcome);
    socket.on('message', (data: Buffer) => isWelcome() && link.receive(data.toString()));
    socket.on('error', () => undefined);
    socket.on('close', () => {
      access.roster.watchers.delete(isWelcome);
      link.close();
      session.leave();
    });
  });
}

function serveState(server: FastifyInstance, { access, clusters, options }: HttpSetup): void {
  server.get('/healthz', () => ({ ok: true, sessions: clusters.open.size }));
  server.get('/metrics', async (request, reply) => {
    // Local clients may read the metrics without logging in, unless a public address is configured: behind a
    // reverse proxy, every request may appear to be local.
    const isHere = options.public === '' && ['127.0.0.1', '::1'].includes(request.ip);
    const token = /^Bearer (.+)$/.exec(request.headers.authorization ?? '')?.[1] ?? '';
    const member = access.member(request.headers) ?? access.join(token);
    if (!isHere && member?.role !== 'teacher') return reply.code(403).send();
    return reply.type('text/plain; version=0.0.4').send(metricsOf(clusters, options));
  });
}
