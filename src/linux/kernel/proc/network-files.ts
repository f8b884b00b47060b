/**
 * /proc/net for the reader's network namespace, limited to the files people read by hand
 * (`net/core/net-procfs.c`, `net/ipv4/fib_trie.c`, `arp.c`, `tcp_ipv4.c`). Addresses appear in host byte
 * order, so they read backward.
 */
import { wordTable } from '../../../lib/base/index.ts';
import type { Kernel } from '../kernel.ts';
import { parseAddress6 } from '../net/ipv6.ts';
import type { NetInfo, SocketAddress } from '../syscalls.ts';

/** Route flags in /proc/net/route (RTF_UP and RTF_GATEWAY). */
const ROUTE_UP = 1;
const ROUTE_GATEWAY = 2;
const TCP_STATES = { LISTEN: '0A', ESTAB: '01' } as const;
const ANYWHERE: SocketAddress = { address: '0.0.0.0', port: 0 };

const FILES: Readonly<Record<string, (info: NetInfo) => string>> = wordTable({
  arp,
  dev,
  route,
  tcp,
  tcp6: (info: NetInfo) => tcp(info, true),
});
export const NETWORK_FILES: readonly string[] = Object.keys(FILES);

export function networkText(kernel: Kernel, name: string): string {
  const { net } = kernel.scheduler.current?.namespaces ?? kernel.namespaces;
  const info = net && kernel.network?.netinfo(net);
  return info ? (FILES[name]?.(info) ?? '') : '';
}

const hex = (value: number, digits: number) =>
  value.toString(16).toUpperCase().padStart(digits, '0');

/** Formats an IPv4 address as little-endian hex: 172.17.0.1 becomes 010011AC. */
function backwards(address: string): string {
  const parts = address.split('.').map((part) => hex(Number(part), 2));
  return parts.reverse().join('');
}

/** Formats an IPv6 address as four little-endian words. */
function backwards6(address: string): string {
  const digits = (parseAddress6(address) ?? 0n).toString(16).toUpperCase().padStart(32, '0');
  return digits.replace(/(..)(..)(..)(..)/g, '$4$3$2$1');
}

function maskOf(bits: number): string {
  const bytes = [0, 8, 16, 24].map(
    (from) => 256 - 2 ** (8 - Math.max(0, Math.min(8, bits - from))),
  );
  return backwards(bytes.join('.'));
}

/** The contents of /proc/net/dev. Traffic is not counted, so all counters are zero. */
function dev({ interfaces }: NetInfo): string {
  const head =
    'Inter-|   Receive                                                |  Transmit\n' +
    ' face |bytes    packets errs drop fifo frame compressed multicast|' +
    'bytes    packets errs drop fifo colls carrier compressed\n';
  const widths = [7, 7, 4, 4, 4, 5, 10, 9, 8, 7, 4, 4, 4, 5, 7, 10];
  const zeros = widths.map((width) => '0'.padStart(width)).join(' ');
  return head + interfaces.map(({ name }) => `${name.padStart(6)}: ${zeros}\n`).join('');
}

function route({ routes }: NetInfo): string {
  const head =
    'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT';
  const lines = routes.map(({ destination, gateway, device }) => {
    const [network = '', bits = '32'] = (
      destination === 'default' ? '0.0.0.0/0' : destination
    ).split('/');
    const flags = ROUTE_UP | (gateway === undefined ? 0 : ROUTE_GATEWAY);
    const via = `${backwards(network)}\t${backwards(gateway ?? '0.0.0.0')}\t${hex(flags, 4)}`;
    return `${device}\t${via}\t0\t0\t0\t${maskOf(Number(bits))}\t0\t0\t0`;
  });
  return [head, ...lines].map((line) => `${line.padEnd(127)}\n`).join('');
}

function arp({ neighbours }: NetInfo): string {
  const head = 'IP address       HW type     Flags       HW address            Mask     Device\n';
  const line = ({ address, mac, device }: NetInfo['neighbours'][number]) =>
    `${address.padEnd(16)} 0x1         0x2         ${mac}     *        ${device}\n`;
  return head + neighbours.map(line).join('');
}

function tcp({ sockets }: NetInfo, isSix = false): string {
  const head =
    '  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  ' +
    'timeout inode';
  const end = ({ address, port }: SocketAddress) =>
    `${isSix ? backwards6(address) : backwards(address)}:${hex(port, 4)}`;
  const known = sockets.filter(
    ({ protocol, local }) => protocol === 'tcp' && local.address.includes(isSix ? ':' : '.'),
  );
  const lines = known.map(({ state, local, peer = ANYWHERE }, i) => {
    const ends = `${String(i).padStart(4)}: ${end(local)} ${end(peer)} ${TCP_STATES[state]}`;
    return `${ends} 00000000:00000000 00:00000000 00000000     0        0 ${20_000 + i} 1`;
  });
  return [head, ...lines].map((line) => `${line.padEnd(149)}\n`).join('');
}
