/**
 * NAT: the rules Docker writes to the iptables nat and mangle tables, and IPVS. Rules are records that cover
 * only what Docker writes, not a general rule language; `printNatRules` prints them as `iptables -t nat -S`
 * would.
 */
import { recordStop } from './failures.ts';
import type { PathHost } from './path.ts';
import type { Packet } from './segment.ts';

export type TransportProtocol = 'tcp' | 'udp';

/** One rule of the nat table. */
export type NatRule =
  /** A published port of a bridge network: chain DOCKER. */
  | {
      readonly kind: 'publish';
      readonly protocol: TransportProtocol;
      /** The host address that the port is published on; '' or 0.0.0.0 for every local address. */
      readonly hostIp: string;
      readonly port: number;
      readonly to: string;
      readonly toPort: number;
      /** Bridge that the container is on. */
      readonly bridge: string;
    }
  /** A published port of the routing mesh: chain DOCKER-INGRESS. */
  | {
      readonly kind: 'ingress';
      readonly protocol: TransportProtocol;
      readonly port: number;
      /**
       * The DNAT target: the address of the ingress sandbox (ingress-sbox) on docker_gwbridge. The port is
       * unchanged.
       */
      readonly to: string;
    }
  /** Masquerades traffic from a bridge's subnet that leaves through another device. */
  | { readonly kind: 'masquerade'; readonly subnet: string; readonly bridge: string }
  /** Traffic from the host itself into docker_gwbridge, masqueraded so that replies can return. */
  | { readonly kind: 'masquerade-local'; readonly bridge: string }
  /**
   * In a task's namespace: redirects traffic for the task's address on the ingress network from the service's
   * published port to its target port.
   */
  | {
      readonly kind: 'redirect';
      readonly protocol: TransportProtocol;
      readonly address: string;
      readonly port: number;
      readonly toPort: number;
    }
  /** In a load balancer's namespace: SNATs outgoing IPVS traffic to the load balancer's overlay address. */
  | { readonly kind: 'ipvs-snat'; readonly subnet: string; readonly source: string };

/** A rule of the mangle table that marks a connection for IPVS. */
export type MarkRule =
  | {
      readonly kind: 'port';
      readonly protocol: TransportProtocol;
      readonly port: number;
      readonly mark: number;
    }
  | { readonly kind: 'address'; readonly address: string; readonly mark: number };

export interface IpvsDestination {
  readonly address: string;
  /** A destination with weight 0 gets no new connections. */
  weight: number;
}

export type IpvsCounters = Record<
  'conns' | 'inPackets' | 'outPackets' | 'inBytes' | 'outBytes',
  number
>;

/** One IPVS virtual service, with the kernel's round-robin scheduler (`ip_vs_rr.c`). */
export class IpvsService {
  readonly mark: number;
  /** The name shown in the views that visualize network traffic. */
  readonly label: string;
  readonly destinations: IpvsDestination[] = [];
  /** The counters by destination address, with the service's totals under ''. */
  readonly counters = new Map<string, IpvsCounters>();
  /** Index of the destination that was last chosen. */
  private last = -1;

  constructor(mark: number, label: string) {
    this.mark = mark;
    this.label = label;
  }

  /** Adds a destination, or changes its weight. */
  set(address: string, weight: number): void {
    const known = this.destinations.find((one) => one.address === address);
    if (known) known.weight = weight;
    else this.destinations.push({ address, weight });
  }

  remove(address: string): void {
    const at = this.destinations.findIndex((one) => one.address === address);
    if (at < 0) return;
    this.destinations.splice(at, 1);
    this.counters.delete(address);
    if (at <= this.last) this.last--;
  }

  /** The next destination with a nonzero weight, in round-robin order. */
  next(): IpvsDestination | undefined {
    const count = this.destinations.length;
    for (let step = 1; step <= count; step++) {
      const at = (this.last + step) % count;
      const one = this.destinations[at < 0 ? 0 : at]!;
      if (one.weight === 0) continue;
      this.last = at < 0 ? 0 : at;
      return one;
    }
    return undefined;
  }
}

const LOCAL = '-m addrtype --dst-type LOCAL';

/**
 * Prints the rules in the order and format of `iptables -t nat -S`. Docker 29's table is lean: it has no
 * hairpin or RETURN rules.
 */
export function printNatRules(rules: readonly NatRule[], isLean: boolean): string[] {
  const chains = ['PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING'];
  const lines = chains.map((chain) => `-P ${chain} ACCEPT`);
  const ingress = rules.some((rule) => isMesh(rule));
  const docker = rules.some((rule) => rule.kind === 'masquerade' || rule.kind === 'publish');
  if (docker) lines.push('-N DOCKER');
  if (ingress) lines.push('-N DOCKER-INGRESS');
  for (const rule of rules) if (rule.kind === 'redirect') lines.push(printRule(rule));
  if (ingress) lines.push(`-A PREROUTING ${LOCAL} -j DOCKER-INGRESS`);
  if (docker) lines.push(`-A PREROUTING ${LOCAL} -j DOCKER`);
  if (ingress) lines.push(`-A OUTPUT ${LOCAL} -j DOCKER-INGRESS`);
  if (docker) lines.push(`-A OUTPUT ! -d 127.0.0.0/8 ${LOCAL} -j DOCKER`);
  const kinds: readonly NatRule['kind'][] = ['masquerade-local', 'masquerade', 'ipvs-snat'];
  // Each network inserts its rules ahead of the existing ones.
  const newestFirst = [...rules].reverse();
  for (const kind of kinds)
    for (const rule of newestFirst) if (rule.kind === kind) lines.push(printRule(rule));
  for (const rule of rules) {
    if (rule.kind !== 'publish' || isLean) continue;
    const host = `${rule.to}/32`;
    lines.push(
      `-A POSTROUTING -s ${host} -d ${host} -p ${rule.protocol} -m ${rule.protocol} ` +
        `--dport ${rule.toPort} -j MASQUERADE`,
    );
  }
  for (const rule of newestFirst)
    if (rule.kind === 'masquerade' && !isLean) lines.push(`-A DOCKER -i ${rule.bridge} -j RETURN`);
  for (const rule of rules) if (rule.kind === 'publish') lines.push(printRule(rule));
  for (const rule of rules) if (rule.kind === 'ingress') lines.push(printRule(rule));
  if (ingress) lines.push('-A DOCKER-INGRESS -j RETURN');
  return [...new Set(lines)];
}

/** Whether the lines of `iptables -t nat -S` still include the rule, and the jump to its chain. */
export function isInstalled(rule: NatRule, lines: readonly string[]): boolean {
  const line = printRule(rule);
  const chain = /^-A (DOCKER\S*)/.exec(line)?.[1];
  return lines.includes(line) && (!chain || lines.includes(`-A PREROUTING ${LOCAL} -j ${chain}`));
}

/**
 * Whether a packet leaves the host with a container's source address, because a user deleted Docker's MASQUERADE
 * rule. Such a packet gets no reply.
 */
export function lacksMasquerade({ host, runtime }: PathHost, packet: Packet): boolean {
  const isLacking = host.natTable !== undefined && !host.holder(packet.src);
  if (isLacking) recordStop(runtime, packet, { why: 'no-masquerade' });
  return isLacking;
}

function isMesh(rule: NatRule): boolean {
  return rule.kind === 'ingress' || rule.kind === 'masquerade-local';
}

function printRule(rule: NatRule): string {
  switch (rule.kind) {
    case 'publish': {
      const ip = rule.hostIp === '' || rule.hostIp === '0.0.0.0' ? '' : `-d ${rule.hostIp}/32 `;
      return (
        `-A DOCKER ${ip}! -i ${rule.bridge} -p ${rule.protocol} -m ${rule.protocol} ` +
        `--dport ${rule.port} -j DNAT --to-destination ${rule.to}:${rule.toPort}`
      );
    }
    case 'ingress':
      return (
        `-A DOCKER-INGRESS -p ${rule.protocol} -m ${rule.protocol} --dport ${rule.port} ` +
        `-j DNAT --to-destination ${rule.to}:${rule.port}`
      );
    case 'masquerade':
      return `-A POSTROUTING -s ${rule.subnet} ! -o ${rule.bridge} -j MASQUERADE`;
    case 'masquerade-local':
      return `-A POSTROUTING -o ${rule.bridge} -m addrtype --src-type LOCAL -j MASQUERADE`;
    case 'redirect':
      return (
        `-A PREROUTING -d ${rule.address}/32 -p ${rule.protocol} -m ${rule.protocol} ` +
        `--dport ${rule.port} -j REDIRECT --to-ports ${rule.toPort}`
      );
    case 'ipvs-snat':
      return `-A POSTROUTING -d ${rule.subnet} -m ipvs --ipvs -j SNAT --to-source ${rule.source}`;
  }
}

/** Prints a rule as `iptables -t mangle -S` does. */
export function printMarkRule(rule: MarkRule): string {
  const match =
    rule.kind === 'port'
      ? `PREROUTING -p ${rule.protocol} -m ${rule.protocol} --dport ${rule.port}`
      : `INPUT -d ${rule.address}/32`;
  return `-A ${match} -j MARK --set-xmark 0x${rule.mark.toString(16)}/0xffffffff`;
}
