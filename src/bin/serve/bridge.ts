/**
 * A bridge between plain HTTP/1.1 and an `ApiExchange` with a simulated node. It supports what docker clients
 * use: buffered and chunked responses, endless streams, and hijacked connections (attach, exec) in which each
 * side can close independently.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import {
  answerHead,
  compareVersions,
  hijackedHead,
  type ApiError,
  type ApiHead,
  type ApiRequest,
} from '../../api/index.ts';
import type { ApiExchange, ClusterHost } from '../../host/index.ts';
import { InTurn } from './in-turn.ts';

/**
 * Delay between the response headers and the stream data of a hijacked connection. Clients take over the
 * connection once they have the headers, and docker-py loses any data that arrives together with them.
 */
const TAKEOVER_MS = 20;
/** Larger request bodies are rejected, since no client of a simulated engine needs them. */
const MAX_BODY_BYTES = 512 * 1024 * 1024;

/**
 * Hooks that run on the local computer for each request: mounting folders before it, and opening ports after
 * it.
 */
export interface Surroundings {
  /** Returns the request for the engine, or an error if it can't be served. */
  before(node: string, request: ApiRequest): Promise<ApiRequest | ApiError>;
  /** Returns the command line for the node, or an error if its local files can't be given to the node. */
  beforeCommand(command: string, cwd: string | undefined): Promise<string | ApiError>;
  started(node: string): Promise<void>;
  /**
   * Returns a promise for pending work that must finish before the client gets the response; undefined if
   * there is none.
   */
  settled(): Promise<unknown> | undefined;
}

const STARTS = /^(\/v[\d.]+)?\/containers\/[^/]+\/(re)?start(\?|$)/;

/** Handles one request from start to finish. */
export async function bridgeRequest(
  host: ClusterHost,
  node: string,
  request: IncomingMessage,
  response: ServerResponse,
  around?: Surroundings,
): Promise<void> {
  const body = await readBody(request);
  if (!body) {
    const message = 'request too large: the simulated engine accepts at most 512 MiB';
    refuse(response, { status: 413, message });
    return;
  }
  const received = apiRequest(request, body);
  const asked = (await around?.before(node, received)) ?? received;
  if ('message' in asked) return refuse(response, asked);
  if (around && asked.method === 'POST' && STARTS.test(asked.path)) {
    const answer = await host.requestApi(node, asked);
    await around.started(node);
    await around.settled();
    response.writeHead(answer.status, answer.headers).end(answer.body);
    return;
  }
  let ended = false;
  const telling = new InTurn(() => around?.settled());
  const exchange = host.openApi(node, asked, {
    head: ({ status, headers, hijacked }) =>
      telling.do(() => {
        response.writeHead(status, { ...headers, ...(hijacked ? { Connection: 'close' } : {}) });
        response.flushHeaders();
      }),
    data: (bytes) => telling.do(() => void response.write(bytes)),
    end: () => {
      ended = true;
      telling.do(() => {
        // A missing response head means that no daemon is running, so the connection is simply dropped.
        if (response.headersSent) response.end();
        else response.destroy();
      });
    },
  });
  response.on('close', () => {
    if (!ended) exchange.hangUp();
  });
}

function refuse(response: ServerResponse, { status, message }: ApiError): void {
  response.writeHead(status, { 'Content-Type': 'application/json' });
  response.end(`${JSON.stringify({ message })}\n`);
}

/** Handles a request to upgrade its connection to a raw stream. */
export async function bridgeUpgrade(
  host: ClusterHost,
  node: string,
  request: IncomingMessage,
  socket: Duplex,
  first: Buffer,
  around?: Surroundings,
): Promise<void> {
  socket.on('error', () => undefined);
  const body = await readBody(request);
  if (!body || socket.destroyed) {
    socket.destroy();
    return;
  }
  const exchange = openRaw(host, node, apiRequest(request, body), socket, around);
  if (first.length > 0) exchange.send(new Uint8Array(first));
  if (socket.readableEnded) exchange.closeInput();
  socket.on('data', (chunk: Buffer) => exchange.send(new Uint8Array(chunk)));
  socket.on('end', () => exchange.closeInput());
  socket.on('close', () => exchange.hangUp());
}

function openRaw(
  host: ClusterHost,
  node: string,
  request: ApiRequest,
  socket: Duplex,
  around: Surroundings | undefined,
): ApiExchange {
  let began: Promise<unknown> | undefined;
  const telling = new InTurn(() => {
    const settled = around?.settled();
    return began ? Promise.all([began, settled]) : settled;
  });
  return host.openApi(node, request, {
    head: (head) => {
      telling.do(() => void socket.write(rawHead(head)));
      began = setTimeout(TAKEOVER_MS).then(() => (began = undefined));
    },
    data: (bytes) => telling.do(() => void socket.write(bytes)),
    end: () => telling.do(() => void socket.end()),
  });
}

/**
 * Formats the response head for an upgrade request. If the connection isn't upgraded, the head includes
 * `Connection: close`, because closing the connection is what ends the body.
 */
function rawHead(head: ApiHead): string {
  if (head.status === 101 || head.hijacked) return hijackedHead(head);
  return answerHead(head, ['Connection: close']);
}

function apiRequest(request: IncomingMessage, body: Buffer): ApiRequest {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(request.headers)) {
    if (value !== undefined) headers[name] = Array.isArray(value) ? value.join(', ') : value;
  }
  return {
    method: request.method ?? 'GET',
    path: request.url ?? '/',
    headers,
    body: new Uint8Array(body),
  };
}

/**
 * The newest API version that `serve` accepts. A request for a version above the engine's own, up to this
 * one, is handled as if it had asked for the engine's version.
 */
const NEWEST = '1.51';

/** Replaces a newer API version in the path with this engine's version. */
export function spokenPath(path: string, own: string): string {
  const version = /^\/v([\d.]+)(?=\/)/.exec(path)?.[1];
  if (version === undefined || own === '' || compareVersions(version, own) <= 0) return path;
  if (compareVersions(version, NEWEST) > 0) return path;
  return `/v${own}${path.slice(version.length + 2)}`;
}

/** Reads the whole request body. Returns undefined if it is too large. */
export async function readBody(request: IncomingMessage): Promise<Buffer | undefined> {
  const parts: Buffer[] = [];
  let length = 0;
  for await (const part of request) {
    parts.push(part as Buffer);
    length += (part as Buffer).length;
    if (length > MAX_BODY_BYTES) return undefined;
  }
  return Buffer.concat(parts);
}
