/**
 * A network for the tests of `--online`. Its names have documentation addresses, and a connection to one of them
 * goes to a loopback server that the test started. Nothing else can be reached.
 */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, type AddressInfo, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { Gateway, dialerFor } from '../../backend/online/gateway.ts';
import { proxyOf } from '../../backend/online/proxy.ts';
import { Upstream } from '../../backend/online/upstream.ts';
import type { Wire } from '../../backend/online/wire.ts';
import { readOptions } from '../../backend/options.ts';

/** Starts a server on loopback until the test ends, and returns its port. */
export async function listen(server: Server): Promise<number> {
  const sockets: Socket[] = [];
  server.on('connection', (socket) => sockets.push(socket.on('error', () => undefined)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return (server.address() as AddressInfo).port;
}

export class LoopbackNetwork implements Wire {
  readonly roots = '';
  readonly names = new Map<string, string[]>();
  /** The loopback port behind each `host:port`. */
  readonly ports = new Map<string, number>();
  readonly resolved: string[] = [];
  readonly dialed: string[] = [];
  readonly audit: string[] = [];
  readonly state = mkdtempSync(join(tmpdir(), 'online-'));

  constructor() {
    onTestFinished(() => rmSync(this.state, { recursive: true, force: true }));
  }

  ownAddresses = () => ['198.51.100.1'];

  resolve(name: string): Promise<string[]> {
    this.resolved.push(name);
    return Promise.resolve(this.names.get(name) ?? []);
  }

  async connect(host: string, port: number): Promise<Socket> {
    this.dialed.push(`${host}:${port}`);
    const own = this.ports.get(`${host}:${port}`);
    if (own === undefined) throw new Error('connection refused');
    const socket = connect({ host: '127.0.0.1', port: own, allowHalfOpen: true });
    await once(socket, 'connect');
    return socket;
  }

  /** Starts a server's gateway on this network. `env` may name a proxy. */
  start(flags: string, env: NodeJS.ProcessEnv = {}, patienceMs?: number) {
    const options = readOptions(['--state', this.state, ...flags.trim().split(' ')]);
    const dialer = dialerFor(options, this, proxyOf(env));
    const upstream = new Upstream(dialer, options.hub, patienceMs);
    const note = (...entry: string[]) => void this.audit.push(entry.join(' '));
    return { options, dialer, gateway: new Gateway(options, dialer, note, upstream) };
  }
}
