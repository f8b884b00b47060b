/**
 * Local Unix socket proxies for remote engines. Their clients (the page, a terminal's docker client, the
 * backend's own queries) don't need to know how the engine is reached.
 */
import { chmodSync, chownSync } from 'node:fs';
import { Agent, createServer as createHttpServer, request } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:net';
import type { Duplex } from 'node:stream';
import { messageOf } from '../faults.ts';

export type Dial = () => Duplex;
/** Returns the reason a request is blocked, or undefined if it is allowed. */
export type RequestFilter = (method: string, target: string) => string | undefined;

/** Opens a proxy that forwards everything unchanged. */
export function openProxy(path: string, dial: Dial): Promise<Server> {
  const server = createServer({ allowHalfOpen: true }, (caller) => {
    const engine = dialled(dial);
    if (!engine) return caller.destroy();
    for (const [end, other] of [
      [caller, engine],
      [engine, caller],
    ] as const) {
      end.on('error', () => other.destroy());
      end.on('close', () => other.destroy());
    }
    caller.pipe(engine).pipe(caller);
  });
  return listen(server, path);
}

/**
 * Opens a connection to the engine. Returns undefined if it can't even be attempted, for example when no more
 * processes can be started.
 */
function dialled(dial: Dial): Duplex | undefined {
  try {
    return dial();
  } catch {
    return undefined;
  }
}

/**
 * Opens a proxy that parses requests, so that rejected ones never reach the engine. Connections are never
 * upgraded to a raw stream.
 */
export function openGuardedProxy(
  path: string,
  dial: Dial,
  refusal: RequestFilter,
): Promise<Server> {
  const agent = new Agent({ keepAlive: true });
  agent.createConnection = dial as typeof agent.createConnection;
  const server = createHttpServer((asked, answer) => {
    const { method = '', url = '' } = asked;
    const why = refusal(method, url);
    asked.resume();
    if (why !== undefined) return refuse(answer, why);
    try {
      forward(agent, asked, answer);
    } catch (error) {
      refuse(answer, messageOf(error), 502);
    }
  });
  server.on('upgrade', ({ method = '', url = '' }: IncomingMessage, socket) => {
    const message =
      refusal(method, url) ??
      'This engine is attached read-only, so streaming connections are refused';
    const body = JSON.stringify({ message });
    const head = 'HTTP/1.1 403 Forbidden\r\nContent-Type: application/json\r\nConnection: close';
    socket.on('error', () => undefined);
    socket.end(`${head}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  });
  server.once('close', () => agent.destroy());
  return listen(server, path);
}

/** Forwards the request without its body, since read-only requests have none. */
function forward(agent: Agent, asked: IncomingMessage, answer: ServerResponse): void {
  const { method, url: path, headers: given } = asked;
  const dropped = ['connection', 'content-length', 'transfer-encoding', 'expect', 'upgrade'];
  const headers = Object.fromEntries(
    Object.entries(given).filter(([name]) => !dropped.includes(name)),
  );
  const sent = request({ agent, method, path, headers }, (reply) => {
    // Pass the raw headers: the page reads some of them by the engine's exact spelling.
    answer.writeHead(reply.statusCode ?? 502, reply.rawHeaders);
    // Send a stream's headers before its first byte, as the engine does.
    answer.flushHeaders();
    reply.pipe(answer);
    reply.on('error', () => answer.destroy());
  });
  sent.on('error', () => {
    if (answer.headersSent) answer.destroy();
    else refuse(answer, 'the engine is not responding', 502);
  });
  answer.on('close', () => sent.destroy());
  sent.end();
}

function refuse(answer: ServerResponse, message: string, status = 403): void {
  answer.writeHead(status, { 'Content-Type': 'application/json' });
  answer.end(JSON.stringify({ message }));
}

function listen<S extends Server>(server: S, path: string): Promise<S> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(path, () => resolve(server));
  });
}

/** Makes a proxy socket accessible only to the host user whose UID is `owner`. */
export function giveSocket(path: string, owner: number): void {
  chmodSync(path, 0o600);
  chownSync(path, owner, owner);
}
