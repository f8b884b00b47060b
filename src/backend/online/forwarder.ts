/**
 * The forwarder of `--online web`. It reads the host name at the start of a connection, connects to that host,
 * and then copies bytes both ways. TLS stays end to end, so images need no extra certificate.
 */
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { messageOf } from '../faults.ts';
import { OverBudget, type Budget } from './budget.ts';
import { Refused } from './dialer.ts';
import { httpHost, tlsName } from './heads.ts';

export const WEB_PORTS = [80, 443] as const;
export type WebPort = (typeof WEB_PORTS)[number];

export interface Route {
  readonly budget: Budget;
  /** Connects to a host, if this cluster may. */
  dial(host: string, port: WebPort): Promise<Socket>;
  /** Reports why a connection failed. */
  failed(host: string, error: unknown): void;
}

const HEAD_MS = 10_000;
const IDLE_MS = 5 * 60_000;
/** The time that a client gets to read the last bytes. */
const LINGER_MS = 30_000;
/** A fatal TLS alert, without its last byte: the reason. */
const ALERT = [21, 3, 3, 0, 2, 2];
const ACCESS_DENIED = 49;
const INTERNAL_ERROR = 80;

/** Serves one connection, and resolves when it is closed. */
export async function forward(client: Duplex, port: WebPort, route: Route): Promise<void> {
  // Some clients, such as BusyBox's wget, close their sending side after the request.
  client.allowHalfOpen = true;
  const closed = new Promise((resolve) => client.on('error', () => undefined).on('close', resolve));
  const serve = async () => {
    const [host, head] = await readHead(client, port === 80 ? httpHost : tlsName);
    try {
      if (host === '') throw new Refused('This request', 'it has no valid host name');
      route.budget.bytes.take(head.length);
      const server = await route.dial(host, port);
      void closed.then(() => server.destroy());
      server.write(head);
      splice(client, server, route.budget, (error) => route.failed(host, error));
    } catch (error) {
      if (host !== '') route.failed(host, error);
      client.resume().end(answerTo(error, port));
      closeAfter(client, LINGER_MS);
    }
    await closed;
  };
  await route.budget.during(serve).catch(() => client.destroy());
}

function closeAfter(client: Duplex, ms: number): void {
  if (client.destroyed) return;
  const timer = setTimeout(() => client.destroy(), ms).unref();
  client.once('close', () => clearTimeout(timer));
}

/** Reads until `parse` decides, and leaves the connection paused. Rejects if the client leaves or stalls. */
function readHead(client: Duplex, parse: (bytes: Buffer) => string | undefined) {
  return new Promise<[host: string, head: Buffer]>((resolve, reject) => {
    let head = Buffer.alloc(0);
    const stop = () => {
      clearTimeout(timer);
      client.off('data', take).off('end', giveUp).off('close', giveUp).pause();
    };
    const giveUp = () => {
      stop();
      reject(new Error('no request'));
    };
    const take = (bytes: Buffer) => {
      head = Buffer.concat([head, bytes]);
      const host = parse(head);
      if (host === undefined) return;
      stop();
      resolve([host, head]);
    };
    const timer = setTimeout(giveUp, HEAD_MS);
    client.on('data', take).on('end', giveUp).on('close', giveUp);
  });
}

function splice(client: Duplex, server: Socket, budget: Budget, failed: (error: unknown) => void) {
  const cut = () => void client.destroy();
  const count = ({ length }: Buffer) => {
    try {
      budget.bytes.charge(length);
    } catch (error) {
      failed(error);
      cut();
    }
  };
  server.on('error', cut).setTimeout(IDLE_MS, cut);
  // A client that never closes its side would keep its place among the cluster's connections.
  client.once('finish', () => closeAfter(client, LINGER_MS));
  server.once('close', () => closeAfter(client, IDLE_MS));
  client.on('data', count).pipe(server);
  server.on('data', count).pipe(client);
}

function answerTo(error: unknown, port: WebPort): Buffer {
  const isRefused = error instanceof Refused || error instanceof OverBudget;
  if (port === 443) return Buffer.from([...ALERT, isRefused ? ACCESS_DENIED : INTERNAL_ERROR]);
  const status = isRefused ? '403 Forbidden' : '502 Bad Gateway';
  const fields = 'Content-Type: text/plain\r\nConnection: close';
  return Buffer.from(`HTTP/1.1 ${status}\r\n${fields}\r\n\r\nDrydock: ${messageOf(error)}\n`);
}
