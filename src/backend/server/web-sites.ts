/**
 * A proxy for the websites that a user's nodes publish, each on its own origin. Each site gets one of the
 * port numbers just above Drydock's own, so cookies, WebSockets and links that start with `/` work
 * as they do on the node itself. All users share these ports; the session cookie determines which cluster and
 * which of its ports responds.
 *
 * A proxied page is same-site with Drydock but not same-origin: it can't read anything from Drydock, and the
 * cluster's WebSocket rejects it. The session cookie is never sent to a node, and a node can't set a cookie
 * with that name.
 */
import {
  createServer,
  request,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import type { Duplex } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import { publishedPorts } from '../../api/index.ts';
import { messageOf } from '../faults.ts';
import type { RealCluster } from '../engine/cluster.ts';
import { isOwnCookie, ownerFor, type Access } from './access.ts';
import type { Clusters } from './clusters.ts';
import { turnAway } from './notice-page.ts';

/** A port on a node. */
export interface Target {
  readonly node: string;
  readonly port: number;
}

/** A port on a node in one user's cluster. */
interface Site extends Target {
  readonly owner: string;
}

export interface SitesPlan {
  /** The page's port; 0 lets the kernel choose. */
  readonly port: number;
  readonly listen: string;
  readonly tls: { readonly cert: Buffer; readonly key: Buffer } | null;
  /**
   * The public origin, if there is a reverse proxy in front. That proxy must expose each site on the same
   * port number that the site has here.
   */
  readonly publicOrigin?: string;
}

/** The maximum number of proxied sites per user. Opening one more replaces the oldest. */
const SITES_MAX = 9;
const HEAD_MS = 15_000;

/** Parses `NODE/PORT`. Returns undefined for any other format. */
export function readTarget(text: string): Target | undefined {
  const match = /^([a-z0-9]{1,32})\/([1-9]\d{0,4})\/?$/.exec(text);
  const port = Number(match?.[2]);
  return match && port <= 65_535 ? { node: match[1]!, port } : undefined;
}

/** The cookie header without our cookies; undefined if no others remain. */
export function othersCookies(header: string | undefined): string | undefined {
  const cookies = (header ?? '').split(';').map((each) => each.trim());
  const others = cookies.filter((each) => each !== '' && !isOwnCookie(each));
  return others.length > 0 ? others.join('; ') : undefined;
}

export class WebSites {
  private readonly plan: SitesPlan;
  private readonly access: Access;
  private readonly clusters: Clusters;
  /** The proxied websites that each user has opened, in port order. */
  private readonly opened = new Map<string, { readonly sites: Site[]; next: number }>();
  private readonly servers: Promise<Server>[] = [];

  constructor(plan: SitesPlan, access: Access, clusters: Clusters) {
    this.plan = plan;
    this.access = access;
    this.clusters = clusters;
  }

  /** `/port/NODE/PORT/` redirects to that port's site. */
  serve(server: FastifyInstance): void {
    server.get('/port/*', async (asked, reply) => {
      const member = this.access.member(asked.headers);
      if (!member)
        return turnAway(reply, 403, 'Open the link that Drydock printed at startup first.');
      const target = readTarget(asked.url.slice('/port/'.length).replace(/\?.*$/, ''));
      if (!target) return turnAway(reply, 404, 'Expected a path such as /port/node1/80/');
      const owner = ownerFor(member, asked.query);
      const slot = this.slotOf(member.id, { ...target, owner });
      const { port } = (await this.listen(slot)).address() as AddressInfo;
      const { protocol, hostname } = new URL(
        this.plan.publicOrigin || `${asked.protocol}://${asked.hostname}`,
      );
      return reply.redirect(`${protocol}//${hostname}:${port}/`);
    });
    server.addHook('onClose', async () => {
      for (const site of await Promise.all(this.servers)) site.close();
    });
  }

  private slotOf(member: string, site: Site): number {
    const own = this.opened.get(member) ?? { sites: [], next: 0 };
    this.opened.set(member, own);
    const known = own.sites.findIndex(
      ({ owner, node, port }) => owner === site.owner && node === site.node && port === site.port,
    );
    if (known >= 0) return known;
    const slot = own.next++ % SITES_MAX;
    own.sites[slot] = site;
    return slot;
  }

  /** Listens on the port reserved for the site at index `slot`, or on any free port if that one is taken. */
  private listen(slot: number): Promise<Server> {
    const { port, listen, tls } = this.plan;
    const answer: RequestListener = (asked, response) => {
      this.answer(slot, asked, response).catch((error: unknown) => fail(response, error));
    };
    this.servers[slot] ??= new Promise((resolve, reject) => {
      const server = tls ? createSecureServer(tls, answer) : createServer(answer);
      server.on('upgrade', (asked: IncomingMessage, socket: Duplex, first: Buffer) => {
        socket.on('error', () => undefined);
        this.upgrade(slot, asked, socket, first).catch((error: unknown) =>
          refuseLine(socket, '503 Service Unavailable', messageOf(error)),
        );
      });
      server.once('error', () => server.listen(0, listen).once('error', reject));
      server.listen(port === 0 ? 0 : port + 1 + slot, listen, () => resolve(server));
    });
    return this.servers[slot];
  }

  /** Finds a request's target, or returns an error message if there is none. */
  private async find(slot: number, { headers }: IncomingMessage) {
    const member = this.access.member(headers)?.id ?? '';
    const target = this.opened.get(member)?.sites[slot];
    const cluster = target && (await this.clusters.visit(target.owner));
    if (!cluster)
      return "You have no port open at this address. Use the port links in a node's inspector.";
    const { node, port } = target;
    if (!publishedPorts(cluster.screens(), node).includes(port)) {
      return `Port ${port} is not published on ${node}.`;
    }
    return { cluster, target };
  }

  private async answer(slot: number, asked: IncomingMessage, response: ServerResponse) {
    const found = await this.find(slot, asked);
    if (typeof found === 'string') return refuse(response, 404, found);
    const { cluster, target } = found;
    forward(cluster, target, asked, response);
  }

  /** Proxies an upgrade to WebSocket or any other protocol. After that, raw bytes are relayed. */
  private async upgrade(slot: number, asked: IncomingMessage, socket: Duplex, first: Buffer) {
    const found = await this.find(slot, asked);
    if (typeof found === 'string') return refuseLine(socket, '404 Not Found', found);
    const line = found.cluster.dial(found.target.node, found.target.port);
    line.once('error', () => socket.destroy());
    const headers = Object.entries(headersFor(asked)).flatMap(([name, value]) =>
      [value ?? []].flat().map((each) => `${name}: ${each}\r\n`),
    );
    line.write(`${asked.method} ${asked.url} HTTP/1.1\r\n${headers.join('')}\r\n`);
    line.write(first);
    line.once('close', () => socket.destroy());
    socket.once('close', () => line.destroy());
    line.pipe(socket).pipe(line);
  }
}

function headersFor({ headers }: IncomingMessage): IncomingMessage['headers'] {
  // Trailers aren't forwarded, and Node.js refuses to announce trailers that it doesn't send.
  const { cookie, trailer: _, ...rest } = headers;
  const others = othersCookies(cookie);
  return { ...rest, ...(others === undefined ? {} : { cookie: others }) };
}

function forward(
  cluster: RealCluster,
  { node, port }: Target,
  asked: IncomingMessage,
  response: ServerResponse,
): void {
  const sent = request({
    method: asked.method,
    path: asked.url,
    headers: headersFor(asked),
    createConnection: () => cluster.dial(node, port),
  });
  const late = setTimeout(() => sent.destroy(), HEAD_MS);
  response.once('close', () => sent.destroy());
  sent.once('response', (answer) => {
    clearTimeout(late);
    const { 'set-cookie': cookies = [], trailer: _, ...headers } = answer.headers;
    const others = cookies.filter((cookie) => !isOwnCookie(cookie));
    try {
      response.writeHead(answer.statusCode ?? 502, {
        ...headers,
        ...(others.length > 0 ? { 'set-cookie': others } : {}),
      });
    } catch (error) {
      // `writeHead` throws on an invalid status code, which a learner's server may send.
      sent.destroy();
      return fail(response, error);
    }
    answer.once('error', () => response.destroy());
    answer.pipe(response);
  });
  const end = () => {
    clearTimeout(late);
    if (!response.headersSent) refuse(response, 502, `Port ${port} on ${node} is not responding.`);
    // Drain the request: a body that the node didn't read would keep the browser's connection busy.
    asked.unpipe(sent).resume();
  };
  // The forwarded request may emit an error after the response has arrived. It may also close without an
  // error, as it does after a protocol upgrade.
  sent.on('error', end);
  sent.once('close', end);
  asked.pipe(sent);
}

function fail(response: ServerResponse, thrown: unknown): void {
  if (response.headersSent) response.destroy();
  else refuse(response, 502, messageOf(thrown));
}

/** Sends an error response to a client that requested a WebSocket. */
function refuseLine(socket: Duplex, status: string, text: string): void {
  const type = 'Content-Type: text/plain; charset=utf-8';
  socket.end(`HTTP/1.1 ${status}\r\n${type}\r\nConnection: close\r\n\r\n${text}\n`);
}

function refuse(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
}
