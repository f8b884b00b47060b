/** The WebSockets of a live class, with the limits on their number, message size and message rate. */
import type { IncomingMessage, Server } from 'node:http';
import { WebSocketServer, type WebSocket } from 'ws';
import { english } from '../../lib/base/index.ts';
import {
  ASSIGNMENT_MAX_BYTES,
  LIMITS,
  REFUSED,
  STUDENT_PATH,
  TEACHER_PATH,
  TRY_LATER,
} from '../../labs/class/index.ts';
import type { Classroom } from './classroom.ts';
import { Outbox } from './outbox.ts';
import { Rate } from './rate.ts';

/**
 * The time that a new connection has to join the class, and that any connection has to answer a ping, before
 * it is closed.
 */
const PATIENCE_MS = 10_000;
/**
 * The connection limit per IP address: low enough that one client can't take all connections, and high enough
 * for a whole class behind one NAT address.
 */
const CONNECTIONS_PER_ADDRESS = LIMITS.connections / 2;

/** Returns a function that closes all sockets. */
export function serveSockets(server: Server, classroom: Classroom): () => void {
  const small = new WebSocketServer({ noServer: true, maxPayload: LIMITS.messageBytes });
  const large = new WebSocketServer({ noServer: true, maxPayload: 2 * ASSIGNMENT_MAX_BYTES });
  const addresses = new WeakMap<WebSocket, string>();
  server.on('upgrade', (request: IncomingMessage, stream, head) => {
    const [path, secret = ''] = (request.url ?? '').split('?');
    const from = request.socket.remoteAddress ?? '';
    stream.on('error', () => undefined);
    if (path === TEACHER_PATH && classroom.isTeacher(secret))
      return large.handleUpgrade(request, stream, head, (socket) =>
        serveTeacher(socket, classroom),
      );
    const own = [...small.clients].filter((socket) => addresses.get(socket) === from).length;
    if (small.clients.size >= LIMITS.connections || own >= CONNECTIONS_PER_ADDRESS)
      return void stream.end('HTTP/1.1 503 Service Unavailable\r\n\r\n');
    small.handleUpgrade(request, stream, head, (socket) => {
      addresses.set(socket, from);
      if (path === STUDENT_PATH) serveStudent(socket, classroom, from);
      else
        peerOf(socket).close(REFUSED, english`Open the teacher’s link that drydock class printed.`);
    });
  });
  return () => {
    for (const socket of [...small.clients, ...large.clients]) socket.terminate();
  };
}

function serveStudent(socket: WebSocket, classroom: Classroom, from: string): void {
  const peer = peerOf(socket);
  const rate = new Rate(LIMITS.messagesPer10Seconds, 10_000);
  const timer = setTimeout(() => classroom.hasJoined(peer) || socket.terminate(), PATIENCE_MS);
  socket.on('message', (data: Buffer) => {
    if (peer.isClosed || socket.readyState !== socket.OPEN) return;
    if (rate.isReached) return peer.close(REFUSED, english`This page sent too many messages.`);
    rate.add();
    classroom.fromStudent(peer, parsed(data), from).catch((error: Error) => {
      classroom.reportUnsaved(error);
      peer.close(TRY_LATER, english`The class could not be saved.`);
    });
  });
  socket.on('close', () => {
    clearTimeout(timer);
    classroom.studentLeft(peer);
  });
}

function serveTeacher(socket: WebSocket, classroom: Classroom): void {
  const peer = peerOf(socket);
  socket.on('message', (data: Buffer) => {
    const report = ({ message }: Error) => peer.send({ type: 'error', text: message });
    classroom.fromTeacher(parsed(data)).catch(report);
  });
  socket.on('close', () => classroom.teacherLeft(peer));
  classroom.teacherCame(peer);
}

function peerOf(socket: WebSocket): Outbox {
  let isAlive = true;
  const timer = setInterval(() => {
    if (!isAlive) return socket.terminate();
    isAlive = false;
    socket.ping();
  }, PATIENCE_MS);
  socket.on('pong', () => (isAlive = true));
  socket.on('close', () => clearInterval(timer));
  // After an error, such as an oversized message, ws closes the socket itself.
  socket.on('error', () => undefined);
  return new Outbox(socket);
}

function parsed(data: Buffer): unknown {
  try {
    return JSON.parse(data.toString());
  } catch {
    return undefined;
  }
}
