/**
 * Port forwarding from this computer to the simulated nodes' published ports. Each port opens on the address
 * that `serve` listens on. If several nodes publish the same port, the first node wins.
 */
import { createServer, type Server, type Socket } from 'node:net';
import { tcpPortsOf, type ContainerSummary, type NodeScreen } from '../../api/index.ts';
import { NO_BYTES } from '../../lib/base/index.ts';
import type { SimulatedHost } from '../../host/index.ts';
import type { Folders } from './folders.ts';
import { portObjection } from './guard.ts';

/** The maximum size of the request line and headers to inspect, in bytes. No browser sends more. */
const MAX_HEAD = 64 * 1024;
const REQUEST_LINE = /^[A-Z]{3,10} \S+ HTTP\/1\.[01]\r?\n/;

interface Published {
  readonly server: Server;
  node: string;
  /** True once the port has appeared in a state update from the node, which can be after it was opened here. */
  shown: boolean;
}

export class PublishedPorts {
  private readonly host: SimulatedHost;
  private readonly folders: Folders;
  private readonly say: (line: string) => void;
  private readonly address: string;
  private readonly servers = new Map<number, Published>();
  /** Ports that other programs on this computer are using. Each is reported once. */
  private readonly refused = new Set<number>();
  private readonly screens = new Map<string, NodeScreen>();
  private readonly stopListening: () => void;

  constructor(
    host: SimulatedHost,
    folders: Folders,
    say: (line: string) => void,
    address = '127.0.0.1',
  ) {
    this.host = host;
    this.folders = folders;
    this.say = say;
    this.address = address;
    this.stopListening = host.subscribe(
      ({ screens, nodes }) => {
        for (const [name, screen] of Object.entries(screens)) this.screens.set(name, screen);
        const wanted = new Map<number, string>();
        for (const { name } of nodes)
          for (const port of this.screens.get(name)?.ports ?? [])
            if (!wanted.has(port)) wanted.set(port, name);
        for (const [port, node] of wanted) void this.open(port, node, true);
        for (const [port, { shown }] of this.servers)
          if (shown && !wanted.has(port)) this.close(port);
      },
      ['ports'],
    );
  }

  /**
   * Opens the node's published ports now, without waiting for its next state update. Call this right after a
   * container starts, because clients may connect immediately.
   */
  async refresh(node: string): Promise<void> {
    const path = '/containers/json';
    const answer = await this.host.look(node, { method: 'GET', path, headers: {}, body: NO_BYTES });
    if (answer.status !== 200) return;
    const text = Buffer.from(answer.body).toString('utf8');
    const ports = tcpPortsOf(JSON.parse(text) as ContainerSummary[], []);
    await Promise.all(ports.map((port) => this.open(port, node, false)));
  }

  private open(port: number, node: string, shown: boolean): Promise<void> {
    const known = this.servers.get(port);
    if (known && shown) Object.assign(known, { node, shown });
    if (known || this.refused.has(port)) return Promise.resolve();
    const server = createServer({ allowHalfOpen: true }, (socket) => {
      this.connect(socket, port, this.servers.get(port)?.node ?? node);
    });
    this.servers.set(port, { server, node, shown });
    return new Promise((resolve) => {
      server.once('error', (error: NodeJS.ErrnoException) => {
        this.servers.delete(port);
        this.refused.add(port);
        this.say(`could not publish port ${port} of ${node} on this computer: ${error.code}`);
        resolve();
      });
      server.listen(port, this.address, resolve);
    });
  }

  private close(port: number): void {
    this.servers.get(port)?.server.close();
    this.servers.delete(port);
  }

  private connect(socket: Socket, port: number, node: string): void {
    const path = `/_drydock/port/${port}`;
    const headers = { connection: 'Upgrade', upgrade: 'tcp' };
    const request = { method: 'POST', path, headers, body: NO_BYTES };
    const asking = this.folders.asking();
    const telling = this.folders.telling();
    const exchange = this.host.openApi(node, request, {
      head: () => undefined,
      data: (bytes) => telling.do(() => void socket.write(bytes)),
      end: () => telling.do(() => void socket.end()),
    });
    let held = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      held = Buffer.concat([held, chunk]);
      const text = held.toString('latin1', 0, MAX_HEAD);
      if (REQUEST_LINE.test(text)) {
        const end = /\r?\n\r?\n/.exec(text);
        if (!end && held.length < MAX_HEAD) return;
        const refusal = portObjection(text.slice(0, end?.index), this.address);
        if (refusal !== undefined) {
          socket.end(`HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n${refusal}\n`);
          exchange.hangUp();
          return;
        }
      }
      const bytes = new Uint8Array(held);
      asking.do(() => exchange.send(bytes));
      held = Buffer.alloc(0);
    });
    socket.on('end', () => asking.do(() => exchange.closeInput()));
    socket.on('error', () => undefined);
    socket.on('close', () => exchange.hangUp());
  }

  stop(): void {
    this.stopListening();
    for (const port of Array.from(this.servers.keys())) this.close(port);
  }
}
