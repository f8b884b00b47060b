/**
 * Published container ports (libnetwork `portallocator`, `portmapper`, `bridge/port_mapping.go`). Each gets a
 * DNAT rule, plus a docker-proxy for traffic that the rule misses (localhost, other bridges).
 */
import { PORT_NOT_BOUND, valueIn, type Release } from '../../../api/versions/index.ts';
import type { ApiError } from '../../../api/index.ts';
import {
  attempt,
  SysError,
  type NetworkStack,
  type TransportProtocol,
} from '../../../linux/kernel/index.ts';
import type { ProxyProcesses } from './contract.ts';
import { portRuleFailure } from './missing-chains.ts';
import type { PortMapping, PortRequest, PortTarget } from './records.ts';

/** The ephemeral port range: Linux's default `net.ipv4.ip_local_port_range`. */
const EPHEMERAL_FIRST = 32768;
const EPHEMERAL_LAST = 60999;
/** The maximum number of attempts to allocate a host port (libnetwork's `maxAllocatePortAttempts`). */
const ATTEMPTS_MAX = 10;

export class PortBook {
  private readonly stack: NetworkStack;
  private readonly processes: ProxyProcesses | undefined;
  private readonly release: Release;
  /** The host ports in use, each as protocol, address and port: "tcp/0.0.0.0/80". */
  private readonly taken = new Set<string>();
  /** The last ephemeral port allocated, keyed like "tcp/0.0.0.0". */
  private readonly last = new Map<string, number>();

  constructor(stack: NetworkStack, processes: ProxyProcesses | undefined, release: Release) {
    this.stack = stack;
    this.processes = processes;
    this.release = release;
  }

  /**
   * Maps one port. A binding on all addresses also gets an IPv6 mapping. If any port will do, that mapping
   * gets its own number, because IPv4 and IPv6 are allocated separately.
   */
  map(request: PortRequest, target: PortTarget): PortMapping[] | ApiError {
    const anywhere = request.hostIp === '' || request.hostIp === '0.0.0.0';
    const mapping = this.mapOne(request, anywhere ? '0.0.0.0' : request.hostIp, target);
    if ('status' in mapping || !anywhere) return 'status' in mapping ? mapping : [mapping];
    const publicPort = this.allocate(request, '::');
    if (typeof publicPort !== 'number') {
      this.unmap(mapping);
      return publicPort;
    }
    const proxyPid = this.startProcess(request, '::', publicPort, target);
    return [mapping, { ...mapping, hostIp: '::', publicPort, proxy: undefined, proxyPid }];
  }

  /**
   * Allocates and opens one host port. If a process on the host is already using it, tries another port, but
   * only if the request allows any port (libnetwork `allocatePort`).
   */
  private mapOne(request: PortRequest, hostIp: string, target: PortTarget): PortMapping | ApiError {
    for (let tries = 1; ; tries++) {
      const port = this.allocate(request, hostIp);
      if (typeof port !== 'number') return port;
      const mapping = this.open(request, hostIp, port, target);
      if (!('status' in mapping) || request.first !== 0 || tries === ATTEMPTS_MAX) return mapping;
    }
  }

  private open(
    request: PortRequest,
    hostIp: string,
    port: number,
    target: PortTarget,
  ): PortMapping | ApiError {
    const proxyPid = this.startProcess(request, hostIp, port, target);
    const proxy =
      portRuleFailure(this.stack.host, request, hostIp, port, target) ??
      this.startProxy(request, hostIp, port, target, proxyPid ?? 0);
    if ('status' in proxy) {
      this.endProcess(proxyPid);
      this.taken.delete(`${request.protocol}/${hostIp}/${port}`);
      return proxy;
    }
    const { key, protocol, privatePort } = request;
    this.stack.host.dockerNatRules.push({
      kind: 'publish',
      protocol,
      hostIp,
      port,
      to: target.address,
      toPort: privatePort,
      bridge: target.bridge,
    });
    return { key, protocol, privatePort, hostIp, publicPort: port, proxy, proxyPid };
  }

  private startProcess(
    { protocol, privatePort }: PortRequest,
    hostIp: string,
    port: number,
    target: PortTarget,
  ): number | undefined {
    const host = ['-proto', protocol, '-host-ip', hostIp, '-host-port', String(port)];
    const container = ['-container-ip', target.address, '-container-port', String(privatePort)];
    return this.processes?.startProxy(['/usr/sbin/docker-proxy', ...host, ...container]);
  }

  private endProcess(pid: number | undefined): void {
    if (pid !== undefined) this.processes?.endProxy(pid);
  }

  private allocate(request: PortRequest, hostIp: string): number | ApiError {
    const base = `${request.protocol}/${hostIp}`;
    if (request.first === 0) return this.allocateEphemeral(base);
    for (let port = request.first; port <= request.last; port++) {
      if (this.taken.has(`${base}/${port}`)) continue;
      this.taken.add(`${base}/${port}`);
      return port;
    }
    const taken = `Bind for ${hostIp}:${request.first} failed: port is already allocated`;
    return {
      status: 500,
      message: request.first === request.last ? taken : 'all ports are allocated',
    };
  }

  private allocateEphemeral(base: string): number | ApiError {
    let port = this.last.get(base) ?? EPHEMERAL_FIRST - 1;
    for (let tries = EPHEMERAL_FIRST; tries <= EPHEMERAL_LAST; tries++) {
      port = port >= EPHEMERAL_LAST ? EPHEMERAL_FIRST : port + 1;
      if (this.taken.has(`${base}/${port}`)) continue;
      this.last.set(base, port);
      this.taken.add(`${base}/${port}`);
      return port;
    }
    return { status: 500, message: 'all ports are allocated' };
  }

  private startProxy(
    request: PortRequest,
    hostIp: string,
    port: number,
    target: PortTarget,
    pid: number,
  ) {
    const at = { address: hostIp, port };
    const proxyTo = { address: target.address, port: request.privatePort };
    const owner = { pid, program: 'docker-proxy' };
    const socket = attempt(() =>
      this.stack.listenFor(this.stack.host, at, request.protocol, owner, proxyTo),
    );
    if (!(socket instanceof SysError)) return socket;
    const reason =
      socket.errno === 'EADDRINUSE' ? 'address already in use' : 'cannot assign requested address';
    const inside = `${target.address}:${request.privatePort}`;
    const words = valueIn(this.release, PORT_NOT_BOUND);
    return { status: 500, message: words(request.protocol, `${hostIp}:${port}`, inside, reason) };
  }

  unmap(mapping: PortMapping): void {
    const { protocol, hostIp, publicPort, proxy, proxyPid } = mapping;
    this.endProcess(proxyPid);
    this.taken.delete(`${protocol}/${hostIp}/${publicPort}`);
    if (!proxy) return;
    proxy.close();
    const { host } = this.stack;
    host.dockerNatRules = host.dockerNatRules.filter(
      (rule) =>
        rule.kind !== 'publish' ||
        rule.protocol !== protocol ||
        rule.hostIp !== hostIp ||
        rule.port !== publicPort,
    );
  }
}

/** Flattens a container's bindings into individual requests, with exposed ports in sorted order. */
export function portRequests(
  exposed: readonly string[],
  bindings: Readonly<
    Record<string, readonly { readonly HostIp?: string; readonly HostPort?: string }[] | null>
  >,
  publishAll: boolean,
): PortRequest[] {
  const options: PortRequest[] = [];
  for (const key of sortPorts(exposed)) {
    const port = parsePort(key);
    if (!port) continue;
    const asked = bindings[key] ?? bindings[String(port.number)] ?? [];
    for (const binding of asked) {
      const range = /^(\d+)(?:-(\d+))?$/.exec(binding.HostPort ?? '');
      const first = range ? Number(range[1]) : 0;
      const last = range?.[2] === undefined ? first : Number(range[2]);
      const hostIp = validHostIp(binding.HostIp ?? '');
      options.push({ key, protocol: port.protocol, privatePort: port.number, hostIp, first, last });
    }
    if (asked.length === 0 && publishAll)
      options.push({
        key,
        protocol: port.protocol,
        privatePort: port.number,
        hostIp: '',
        first: 0,
        last: 0,
      });
  }
  // Sort like go-connections' `nat.SortPortMap`: bindings with an explicit host port come first, highest port
  // first.
  return options.sort((a, b) => b.first - a.first || a.privatePort - b.privatePort);
}

/** Returns '' (all addresses) for an invalid host IP, as Docker does because Go's `ParseIP` returns nil. */
function validHostIp(text: string): string {
  return /^\d+\.\d+\.\d+\.\d+$/.test(text) ? text : '';
}

export function parsePort(
  key: string,
): { readonly number: number; readonly protocol: TransportProtocol } | undefined {
  const match = /^(\d{1,5})(?:\/(tcp|udp))?$/.exec(key);
  if (!match || Number(match[1]) > 65535) return undefined;
  return { number: Number(match[1]), protocol: match[2] === 'udp' ? 'udp' : 'tcp' };
}

export function sortPorts(keys: readonly string[]): string[] {
  return [...keys].sort((a, b) => {
    const x = Number.parseInt(a, 10) || 0;
    const y = Number.parseInt(b, 10) || 0;
    if (x !== y) return x - y;
    return a < b ? -1 : a > b ? 1 : 0;
  });
}
