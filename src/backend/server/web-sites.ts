/**
 * Web pages that a member's machines publish, each at an origin of its own: the ports after the page's are free
 * for them, so that cookies, WebSockets and links that begin with `/` work as at the machine itself. All members
 * share these ports; whose cluster answers, and which of its ports, is known by the member's cookie.
 *
 * Such a page belongs to the same site as Drydock, but not to its origin: it cannot read anything here, and the
 * cluster's WebSocket refuses it. The member's cookie never gets to a machine, nor one of that name from it.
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
import { publishedPorts } from '../../api';
import { sentenceOf } from '../faults';
import type { RealCluster } from '../engine/cluster';
import { COOKIE, ownerFor, type Access } from './access';
import type { Clusters } from './clusters';
import { turnAway } from './notice-page';

/** A port of a machine. */
export interface Target {
  readonly node: string;
  readonly port: number;
}

/** A port of a member's cluster. */
interface Site extends Target {
  readonly owner: string;
}

export interface SitesPlan {
  /** Of the page; 0 if the kernel chooses. */
  readonly port: number;
  readonly listen: string;
  readonly tls: { readonly cert: Buffer; readonly key: Buffer } | null;
  /** Where a proxy stands before it, which then has the same ports. */
  readonly publicOrigin?: string;
}

/** So many a member; the next one takes the first one's place. */
const SITES_MAX = 9;
const HEAD_MS = 15_000;

/** Reads `NODE/PORT`; undefined if it is not written like that. */
export function readTarget(text: string): Target | undefined {
  const match = /^([a-z0-9]{1,32})\/([1-9]\d{0,4})\/?$/.exec(text);
  const port = Number(match?.[2]);
  return match && port <= 65_535 ? { node: match[1]!, port } : undefined;
}

/** Cookies without ours; undefined if there is no other. */
export function othersCookies(header: string | undefined): string | undefined {
  const cookies = (header ?? '').split(';').map((each) => each.trim());
  const others = cookies.filter((each) => each !== '' && !each.startsWith(`${COOKIE}=`));
  return others.length > 0 ? others.join('; ') : undefined;
}

export class WebSites {
  /** What each member has opened, in the order of the ports. */
  private readonly opened = new Map<string, { readonly sites: Site[]; next: number }>();
  private readonly servers: Promise<Server>[] = [];

  constructor(
    private readonly plan: SitesPlan,
    private readonly access: Access,
    private readonly clusters: Clusters,
  ) {}

  /** `/port/NODE/PORT/` leads to the site of that port. */
  serve(server: FastifyInstance): void {
    server.get('/port/*', async (asked, reply) => {
      const member = this.access.member(asked.headers);
      if (!member)
        return turnAway(reply, 403, 'This needs the link that Drydock printed at its start.');
      const target = readTarget(asked.url.slice('/port/'.length).replace(/\?.*$/, ''));
      if (!target) return turnAway(reply, 404, 'Write it like /port/node1/80/');
      const owner = ownerFor(member, asked.query);
      const place = this.placeOf(member.id, { ...target, owner });
      const { port } = (await this.listen(place)).address() as AddressInfo;
      const { protocol, hostname } = new URL(
        this.plan.publicOrigin || `${asked.protocol}://${asked.hostname}`,
      );
      return reply.redirect(`${protocol}//${hostname}:${port}/`);
    });
    server.addHook('onClose', async () => {
      for (const site of await Promise.all(this.servers)) site.close();
    });
  }

  private placeOf(member: string, site: Site): number {
    const own = this.opened.get(member) ?? { sites: [], next: 0 };
    this.opened.set(member, own);
    const known = own.sites.findIndex(
      ({ owner, node, port }) => owner === site.owner && node === site.node && port === site.port,
    );
    if (known >= 0) return known;
    const place = own.next++ % SITES_MAX;
    own.sites[place] = site;
    return place;
  }

  /** Opens the port of a place; any other where somebody else has it. */
  private listen(place: number): Promise<Server> {
    const { port, listen, tls } = this.plan;
    const answer: RequestListener = (asked, response) => {
      this.answer(place, asked, response).catch((error: unknown) => fail(response, error));
    };
    this.servers[place] ??= new Promise((resolve, reject) => {
      const server = tls ? createSecureServer(tls, answer) : createServer(answer);
      server.on('upgrade', (asked: IncomingMessage, socket: Duplex, first: Buffer) => {
        socket.on('error', () => undefined);
        this.upgrade(place, asked, socket, first).catch((error: unknown) =>
          refuseLine(socket, '503 Service Unavailable', sentenceOf(error)),
        );
      });
      server.once('error', () => server.listen(0, listen).once('error', reject));
      server.listen(port === 0 ? 0 : port + 1 + place, listen, () => resolve(server));
    });
    return this.servers[place];
  }

  /** Where a request goes; a sentence if nowhere. */
  private async find(place: number, { headers }: IncomingMessage) {
    const member = this.access.member(headers)?.id ?? '';
    const target = this.opened.get(member)?.sites[place];
    const cluster = target && (await this.clusters.visit(target.owner));
    if (!cluster) return 'Nothing of yours is open here. The inspector of a machine has the links.';
    const { node, port } = target;
    if (!publishedPorts(cluster.screens(), node).includes(port)) {
      return `Nothing publishes port ${port} of ${node}.`;
    }
    return { cluster, target };
  }

  private async answer(place: number, asked: IncomingMessage, response: ServerResponse) {
    const found = await this.find(place, asked);
    if (typeof found === 'string') return refuse(response, 404, found);
    const { cluster, target } = found;
    forward(cluster, target, asked, response);
  }

  /** A WebSocket, or whatever else the two agree on: from here on, bytes. */
  private async upgrade(place: number, asked: IncomingMessage, socket: Duplex, first: Buffer) {
    const found = await this.find(place, asked);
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
  // Trailers are not passed on, and without them Node.js refuses to announce any.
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
    ...{ method: asked.method, path: asked.url, headers: headersFor(asked) },
    createConnection: () => cluster.dial(node, port),
  });
  const late = setTimeout(() => sent.destroy(), HEAD_MS);
  response.once('close', () => sent.destroy());
  sent.once('response', (answer) => {
    clearTimeout(late);
    const { 'set-cookie': cookies = [], trailer: _, ...headers } = answer.headers;
    const others = cookies.filter((cookie) => !cookie.startsWith(`${COOKIE}=`));
    try {
      response.writeHead(answer.statusCode ?? 502, {
        ...headers,
        ...(others.length > 0 ? { 'set-cookie': others } : {}),
      });
    } catch (error) {
      // A learner's program may answer with any number as its status.
      sent.destroy();
      return fail(response, error);
    }
    answer.once('error', () => response.destroy());
    answer.pipe(response);
  });
  const end = () => {
    clearTimeout(late);
    if (!response.headersSent) refuse(response, 502, `Port ${port} of ${node} does not answer.`);
    // What a machine did not want to read would keep the browser's connection busy.
    asked.unpipe(sent).resume();
  };
  // It may complain after the answer, or end without a word, as after a change of protocol.
  sent.on('error', end);
  sent.once('close', end);
  asked.pipe(sent);
}

function fail(response: ServerResponse, thrown: unknown): void {
  if (response.headersSent) response.destroy();
  else refuse(response, 502, sentenceOf(thrown));
}

/** To who asked for a WebSocket. */
function refuseLine(socket: Duplex, status: string, text: string): void {
  const type = 'Content-Type: text/plain; charset=utf-8';
  socket.end(`HTTP/1.1 ${status}\r\n${type}\r\nConnection: close\r\n\r\n${text}\n`);
}

function refuse(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${text}\n`);
}
