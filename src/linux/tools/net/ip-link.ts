/** A link's line in `ip link` and `ip address` output. Models iproute2 `ipaddress.c` and BusyBox. */
import type { NetInfo } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';

type Interface = NetInfo['interfaces'][number];

/** True if the interface has a carrier. A bridge has one only if at least one of its ports is up. */
function hasCarrier(i: Interface, all: readonly Interface[]): boolean {
  return i.kind !== 'bridge' || all.some((port) => port.master === i.name && port.up);
}

export function linkFlags(i: Interface, all: readonly Interface[]): string {
  const list: string[] = [];
  const carrier = hasCarrier(i, all);
  if (i.up && !carrier) list.push('NO-CARRIER');
  if (i.kind === 'loopback') list.push('LOOPBACK');
  else list.push('BROADCAST', 'MULTICAST');
  if (i.up) list.push('UP');
  if (i.up && carrier) list.push('LOWER_UP');
  return list.join(',');
}

export function linkState(i: Interface, all: readonly Interface[]): string {
  if ((i.kind === 'loopback' || i.kind === 'vxlan') && i.up) return 'UNKNOWN';
  return i.up && hasCarrier(i, all) ? 'UP' : 'DOWN';
}

/**
 * Formats `link-netnsid N` for an interface whose peer is in another network namespace. As in the kernel,
 * namespaces are numbered in the order in which they are first seen.
 */
function namespaceId(i: Interface, all: readonly Interface[]): string {
  if (i.peerNamespace === undefined) return '';
  const known = [
    ...new Set(all.flatMap((x) => (x.peerNamespace === undefined ? [] : [x.peerNamespace]))),
  ];
  return ` link-netnsid ${known.indexOf(i.peerNamespace)}`;
}

export const shownName = (i: Interface) =>
  i.peerIndex === undefined ? i.name : `${i.name}@if${i.peerIndex}`;

export function linkLine(
  tool: Context,
  i: Interface,
  all: readonly Interface[],
  link: boolean,
): string {
  const { busybox } = tool;
  const queue = i.kind === 'ethernet' ? 'fq_codel' : i.up || busybox ? 'noqueue' : 'noop';
  const master = i.master === undefined ? '' : `master ${i.master} `;
  const type = i.kind === 'loopback' ? 'loopback' : 'ether';
  const brd = i.kind === 'loopback' ? '00:00:00:00:00:00' : 'ff:ff:ff:ff:ff:ff';
  const length = i.kind === 'ethernet' || i.kind === 'loopback' ? 'qlen 1000' : '';
  const state = linkState(i, all);
  // BusyBox omits the link state if it is UNKNOWN (Debian's build always omits it), and never shows the
  // link's group.
  const hidesState = busybox && (tool.debianBuild || state === 'UNKNOWN');
  const shown = hidesState ? '' : `state ${state} `;
  const group = busybox ? '' : `${link ? 'mode DEFAULT ' : ''}group default `;
  const flags = linkFlags(i, all) + (busybox && i.peerIndex !== undefined ? ',M-DOWN' : '');
  const first = `${i.index}: ${shownName(i)}: <${flags}> mtu ${i.mtu} qdisc ${queue} `;
  const netns = busybox ? '' : namespaceId(i, all);
  return `${first}${master}${shown}${group}${length}\n    link/${type} ${i.mac} brd ${brd}${netns}\n`;
}

/** The scope of an IPv6 address. */
export const scopeOf6 = (cidr: string) =>
  cidr === '::1/128' ? 'host' : cidr.startsWith('fe80') ? 'link' : 'global';

/** The link type that `ip -d` adds, without the kernel's tuning parameters. */
export function linkDetails({ kind, vxlan }: Interface): string {
  if (vxlan)
    return `    vxlan id ${vxlan.id} srcport 0 0 dstport ${vxlan.port} ttl auto ageing 300 proxy l2miss l3miss \n`;
  return kind === 'loopback' || kind === 'ethernet' ? '' : `    ${kind} \n`;
}
