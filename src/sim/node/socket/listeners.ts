/**
 * dockerd's API listeners: /var/run/docker.sock and the addresses in `hosts` (moby `cmd/dockerd/daemon.go`
 * loadListeners). Differs: real Docker delays startup by some seconds to draw attention to listening on TCP
 * without TLS; this daemon does not.
 */
import type { ApiCall } from '../../../api/index.ts';
import type { Runtime, Wakeable } from '../../../lib/base/index.ts';
import {
  attempt,
  closeUnix,
  listenUnix,
  SysError,
  type Kernel,
  type ListenSocket,
  type NetworkStack,
  UnixListener,
  type Waiter,
  type WallClock,
} from '../../../linux/kernel/index.ts';
import type { ServerTls } from '../../../lib/pki/index.ts';
import { Connection, type ConnectionHost } from './connection.ts'; // deferred
import { loadTls } from './server-tls.ts';
import { parseListenHost, type DaemonConfig } from './daemon-config.ts';

/** The group of /var/run/docker.sock, as in the node's /etc/group. */
const DOCKER_GID = 103;
const OWNER = { pid: 0, program: 'dockerd' } as const;

/** The handler of API calls. */
export interface ApiHandler {
  readonly engineVersion: string;
  handle(call: ApiCall): void;
}

export class ApiListeners implements ConnectionHost, Waiter, Wakeable {
  private readonly kernel: Kernel;
  private readonly stack: NetworkStack;
  private readonly handler: ApiHandler;
  readonly runtime: Runtime;
  readonly clock: WallClock;
  private readonly sockets: (ListenSocket | UnixListener)[] = [];
  private readonly paths: string[] = [];
  private readonly connections = new Set<Connection>();
  private scheduled = false;
  private tls: ServerTls | undefined;

  constructor(kernel: Kernel, stack: NetworkStack, handler: ApiHandler) {
    this.kernel = kernel;
    this.stack = stack;
    this.handler = handler;
    this.runtime = kernel.runtime;
    this.clock = kernel.wallClock;
  }

  get engineVersion(): string {
    return this.handler.engineVersion;
  }

  /** Loads the daemon's certificates; returns an error message, or undefined on success. */
  loadCertificates(config: DaemonConfig): string | undefined {
    const tls = config.tls && loadTls(this.kernel, config.tls);
    if (typeof tls === 'string') return `failed to create API server: ${tls}`;
    this.tls = tls;
    return undefined;
  }

  /** Starts listening as configured; returns an error message, or undefined on success. */
  open(config: DaemonConfig): string | undefined {
    for (const host of config.hosts) {
      const place = parseListenHost(host, config.tls !== undefined);
      const failure =
        typeof place === 'string' ? `error parsing -H ${host}: ${place}` : this.listen(place);
      if (failure === undefined) continue;
      this.close();
      return `failed to load listeners: ${failure}`;
    }
    this.awaitNext();
    return undefined;
  }

  private listen(place: {
    readonly protocol: string;
    readonly address: string;
    readonly port: number;
  }): string | undefined {
    const { protocol, address, port } = place;
    const failed = attempt(() => {
      if (protocol === 'unix') {
        this.sockets.push(listenUnix(this.kernel, address, 0o660, DOCKER_GID));
        this.paths.push(address);
      } else {
        const at = { address, port };
        this.sockets.push(this.stack.listenFor(this.stack.host, at, 'tcp', OWNER, undefined));
      }
    });
    if (!(failed instanceof SysError)) return undefined;
    if (protocol === 'unix') return `can't create unix socket ${address}: ${failed.errno}`;
    const reason =
      failed.errno === 'EADDRINUSE' ? 'address already in use' : 'cannot assign requested address';
    return `listen tcp ${address}:${port}: bind: ${reason}`;
  }

  /** Whether the local client can reach the daemon. */
  get isLocal(): boolean {
    return this.paths.some((path) => /^(\/var)?\/run\/docker\.sock$/.test(path));
  }

  wakeUp(): void {
    if (this.scheduled) return;
    this.scheduled = true;
    this.runtime.setTimer(0, this, 'accept');
  }

  wake(): void {
    this.scheduled = false;
    for (const socket of this.sockets)
      for (let next = socket.accept(); next; next = socket.accept())
        this.connections.add(
          new Connection(this, next.file, socket instanceof UnixListener ? undefined : this.tls),
        );
    this.awaitNext();
  }

  private awaitNext(): void {
    for (const socket of this.sockets) socket.waitQueue.add(this);
  }

  handle(call: ApiCall): void {
    this.handler.handle(call);
  }

  forget(connection: Connection): void {
    this.connections.delete(connection);
  }

  /** Stops listening and closes all connections when the daemon exits. */
  close(): void {
    for (const socket of this.sockets.splice(0)) {
      socket.waitQueue.remove(this);
      socket.close();
    }
    for (const path of this.paths.splice(0)) closeUnix(this.kernel, path);
    for (const connection of Array.from(this.connections)) connection.abandon();
  }
}

/** The warnings that `docker info` shows. */
export function listenWarnings(config: DaemonConfig): readonly string[] {
  if (config.tls?.verify) return [];
  const open = config.hosts.filter((host) => host.startsWith('tcp://'));
  return open.map((host) => {
    const { tls } = config;
    const start = tls
      ? `WARNING: API is accessible on https://${host.slice(6)} without TLS client verification.`
      : `WARNING: API is accessible on http://${host.slice(6)} without encryption.`;
    return (
      `${start}\n         Access to the remote API is equivalent to root access on the host. Refer\n` +
      "         to the 'Docker daemon attack surface' section in the documentation for\n" +
      '         more information: https://docs.docker.com/go/attack-surface/'
    );
  });
}

const OPEN_WARNINGS = [
  'Binding to IP address without --tlsverify is insecure and gives root access on this machine to ' +
    'everyone who has access to your network.',
  'Binding to an IP address, even on localhost, can also give access to scripts run in a browser. ' +
    'Be safe out there!',
  'Binding to an IP address without --tlsverify is deprecated. Startup is intentionally being ' +
    'slowed down to show this message',
  'Please consider generating tls certificates with client validation to prevent exposing ' +
    'unauthenticated root access to your network',
  "You can override this by explicitly specifying '--tls=false' or '--tlsverify=false'",
  'Support for listening on TCP without authentication or explicit intent to run without ' +
    'authentication will be removed in the next release',
];

/** The daemon's log warnings for each address that accepts unauthenticated clients. */
export function openWarnings(
  config: DaemonConfig,
): readonly { readonly host: string; readonly text: string }[] {
  if (config.tls?.verify) return [];
  const open = config.hosts.filter((host) => host.startsWith('tcp://'));
  return open.flatMap((host) => OPEN_WARNINGS.map((text) => ({ host, text })));
}
