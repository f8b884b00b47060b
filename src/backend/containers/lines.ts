/**
 * Connections between this process and networks on another host. Nothing there can connect to us, and a
 * docker client per connection would be slow, so one program in a container (ports/lines.mjs) multiplexes
 * them all over one stream. Write only bytes to these connections, never strings: when several strings are
 * written together, Node.js sends memory that has already been freed.
 */
import { EventEmitter } from 'node:events';
import { connect, createServer, type ClientHttp2Session, type ServerHttp2Stream } from 'node:http2';
import type { Duplex } from 'node:stream';
import type { PortListener } from '../cluster/lan.ts';
import type { DockerHost } from './docker-host.ts';
import { SETTINGS, asSocket } from './ports/ends.mjs';

/** The delay before restarting the tunnel program (ports/lines.mjs) after it exits or fails to start. */
const AGAIN_MS = 1000;
const program = (...words: readonly string[]) => ['/boot/node', '/boot/lines.mjs', ...words];

/**
 * Opens connections from inside a container, so that the backend can reach addresses on that container's
 * networks.
 */
export class Caller {
  private readonly host: DockerHost;
  private readonly container: string;
  private session: ClientHttp2Session | undefined;

  constructor(host: DockerHost, container: string) {
    this.host = host;
    this.container = container;
  }

  dial(address: string, port: string): Duplex {
    if (!this.session || this.session.closed || this.session.destroyed) {
      const createConnection = () => asSocket(this.host.dial(this.container, program('call')));
      this.session = connect('http://container', { ...SETTINGS, createConnection });
      this.session.on('error', () => undefined);
    }
    const path = `/${address}/${port}`;
    return this.session.request({ ':method': 'POST', ':path': path }, { endStream: false });
  }

  close(): void {
    this.session?.destroy();
  }
}

/** Listens on a port in a container's network, and relays the connections to the backend's process. */
export async function offerPort(
  host: DockerHost,
  container: string,
  port: number,
): Promise<PortListener> {
  const listener = new EventEmitter<{ connection: [Duplex]; ready: [] }>();
  let isOpen = true;
  let line: Duplex;
  const open = () => {
    if (!isOpen) return;
    const server = createServer(SETTINGS);
    server.on('stream', (stream: ServerHttp2Stream, { ':path': path }) => {
      stream.respond();
      stream.on('error', () => undefined);
      if (path === '/line') listener.emit('connection', stream);
      else listener.emit('ready');
    });
    server.on('sessionError', () => undefined);
    line = host.dial(container, program('answer', String(port)));
    line.once('close', () => setTimeout(open, AGAIN_MS).unref());
    server.emit('connection', asSocket(line));
  };
  const ready = new Promise<void>((resolve) => listener.once('ready', resolve));
  open();
  await ready;
  return {
    on: (event, take) => listener.on(event, take),
    close: () => {
      isOpen = false;
      line.destroy();
    },
  };
}
