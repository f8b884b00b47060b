/**
 * A unix socket of the backend's own for an engine that is elsewhere. Whoever speaks at it (the page, a
 * terminal's docker client, the backend's own questions) need not know how the engine is reached.
 */
import { chmodSync, chownSync } from 'node:fs';
import { Agent, createServer as createHttpServer, request } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:net';
import type { Duplex } from 'node:stream';
import { sentenceOf } from '../faults';

export type Dial = () => Duplex;
/** Why a request is not let through; undefined if it is. */
export type Refusal = (method: string, target: string) => string | undefined;

/** Everything goes through, as it comes. */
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

/** Undefined where it cannot even be tried, as without a process left for it. */
function dialled(dial: Dial): Duplex | undefined {
  try {
    return dial();
  } catch {
    return undefined;
  }
}

/** Requests are read, and refused ones never reach the engine. Nothing is ever upgraded to a raw stream. */
export function openGuardedProxy(path: string, dial: Dial, refusal: Refusal): Promise<Server> {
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
      refuse(answer, sentenceOf(error), 502);
    }
  });
  server.on('upgrade', ({ method = '', url = '' }: IncomingMessage, socket) => {
    const message = refusal(method, url) ?? 'This engine is only looked at: no streams to it';
    const body = JSON.stringify({ message });
    const head = 'HTTP/1.1 403 Forbidden\r\nContent-Type: application/json\r\nConnection: close';
    socket.on('error', () => undefined);
    socket.end(`${head}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
  });
  server.once('close', () => agent.destroy());
  return listen(server, path);
}

/** The request goes on without its body: what only looks has none. */
function forward(agent: Agent, asked: IncomingMessage, answer: ServerResponse): void {
  const { method, url: path, headers: given } = asked;
  const dropped = ['connection', 'content-length', 'transfer-encoding', 'expect', 'upgrade'];
  const headers = Object.fromEntries(
    Object.entries(given).filter(([name]) => !dropped.includes(name)),
  );
  const sent = request({ agent, method, path, headers }, (reply) => {
    // The page reads some by the names that the engine gave them.
    answer.writeHead(reply.statusCode ?? 502, reply.rawHeaders);
    // A stream's head comes before its first byte, as the engine itself sends it.
    answer.flushHeaders();
    reply.pipe(answer);
    reply.on('error', () => answer.destroy());
  });
  sent.on('error', () => {
    if (answer.headersSent) answer.destroy();
    else refuse(answer, 'the engine does not answer', 502);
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

/** Leaves a door to that user of the host alone. */
export function giveSocket(path: string, owner: number): void {
  chmodSync(path, 0o600);
  chownSync(path, owner, owner);
}
