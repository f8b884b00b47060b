/** ifconfig, route and arp. Models BusyBox `interface.c`, `route.c`, `arp.c` and Debian's net-tools 2.10. */
import { compareText } from '../../../lib/go-compat/index.ts';
import { sys, type NetInfo, type Sys } from '../../kernel/index.ts';
import { changeNetwork } from './ip-change.ts';
import { scopeOf6 } from './ip-link.ts';
import { nameOf } from './name-tools.ts';
import { type Context, type Tool } from '../tool.ts';

type Interface = NetInfo['interfaces'][number];

function maskOf(bits: number): string {
  const value = 2 ** 32 - 2 ** (32 - bits);
  return [24, 16, 8, 0].map((s) => Math.floor(value / 2 ** s) % 256).join('.');
}

function lastAddress(cidr: string): string {
  const [address = '', bits = '32'] = cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  const value = address.split('.').reduce((n, part) => n * 256 + Number(part), 0);
  const last = Math.floor(value / size) * size + size - 1;
  return [24, 16, 8, 0].map((s) => Math.floor(last / 2 ** s) % 256).join('.');
}

export interface RouteRow {
  /** The route's destination, gateway and netmask, formatted as table columns. */
  readonly addresses: string;
  readonly flags: string;
  readonly device: string;
}

/** The rows of the routing table. The default route comes first, as in the kernel's listing. */
export function routeRows({ routes }: NetInfo, numeric: boolean): RouteRow[] {
  const isDefault = (destination: string) => destination === 'default';
  const sorted = [...routes].sort(
    (a, b) => Number(isDefault(b.destination)) - Number(isDefault(a.destination)),
  );
  return sorted.map(({ destination, gateway, device }) => {
    const [address = '', bits = '0'] = isDefault(destination)
      ? [numeric ? '0.0.0.0' : 'default', '0']
      : destination.split('/');
    const via = gateway ?? (numeric ? '0.0.0.0' : '*');
    const cells = [address, via, maskOf(Number(bits))];
    return {
      addresses: cells.map((cell) => cell.padEnd(16)).join(''),
      flags: gateway === undefined ? 'U' : 'UG',
      device,
    };
  });
}

function* runRoute(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: 'neA:' });
  if (operands.length > 0) return yield* tool.notSimulated(tool.args.join(' '));
  const head = 'Destination     Gateway         Genmask         Flags Metric Ref    Use Iface';
  yield* tool.print(`Kernel IP routing table\n${head}\n`);
  for (const r of routeRows(yield* sys.netinfo(), flags.has('n')))
    yield* tool.print(`${r.addresses}${r.flags.padEnd(5)} 0      0        0 ${r.device}\n`);
  return 0;
}

function interfaceText(i: Interface): string {
  const isLoopback = i.kind === 'loopback';
  const name = i.name.padEnd(9);
  const head = isLoopback
    ? `${name} Link encap:Local Loopback  `
    : `${name} Link encap:Ethernet  HWaddr ${i.mac.toUpperCase()}  `;
  const words = [i.up ? 'UP' : '', isLoopback ? 'LOOPBACK' : 'BROADCAST', i.up ? 'RUNNING' : ''];
  const flags = [...words.filter((word) => word !== ''), ...(isLoopback ? [] : ['MULTICAST'])];
  const addresses = i.addresses.map((cidr) => {
    const [address = '', bits = '32'] = cidr.split('/');
    const broadcast = isLoopback ? '' : `Bcast:${lastAddress(cidr)}  `;
    return `inet addr:${address}  ${broadcast}Mask:${maskOf(Number(bits))}`;
  });
  const scopes = { host: 'Host', link: 'Link', global: 'Global' };
  const addresses6 = i.addresses6
    .map((cidr) => `inet6 addr: ${cidr} Scope:${scopes[scopeOf6(cidr)]}`)
    .reverse();
  const queue = isLoopback || i.kind === 'ethernet' ? 1000 : 0;
  const lines = [
    ...addresses,
    ...addresses6,
    `${flags.join(' ')}  MTU:${i.mtu}  Metric:1`,
    // Packets are not counted: the network is simulated connection by connection.
    'RX packets:0 errors:0 dropped:0 overruns:0 frame:0',
    'TX packets:0 errors:0 dropped:0 overruns:0 carrier:0',
    `collisions:0 txqueuelen:${queue} `,
    'RX bytes:0 (0.0 B)  TX bytes:0 (0.0 B)',
  ];
  return `${head}\n${lines.map((line) => `          ${line}\n`).join('')}\n`;
}

/**
 * Formats an interface as net-tools does. Packets are not counted: the network is simulated connection by
 * connection.
 */
function gnuInterfaceText(i: Interface): string {
  const isLoopback = i.kind === 'loopback';
  const bits: readonly [boolean, number, string][] = [
    [i.up, 1, 'UP'],
    [!isLoopback, 2, 'BROADCAST'],
    [isLoopback, 8, 'LOOPBACK'],
    [i.up, 64, 'RUNNING'],
    [!isLoopback, 4096, 'MULTICAST'],
  ];
  const set = bits.filter(([isSet]) => isSet);
  const flags = `${set.reduce((sum, [, bit]) => sum + bit, 0)}<${set.map(([, , name]) => name).join(',')}>`;
  const addresses = i.addresses.map((cidr) => {
    const [address = '', length = '32'] = cidr.split('/');
    const broadcast = isLoopback ? '' : `  broadcast ${lastAddress(cidr)}`;
    return `inet ${address}  netmask ${maskOf(Number(length))}${broadcast}`;
  });
  const scopes = { host: '0x10<host>', link: '0x20<link>', global: '0x0<global>' };
  const addresses6 = i.addresses6.map((cidr) => {
    const [address, length] = cidr.split('/');
    return `inet6 ${address!}  prefixlen ${length!}  scopeid ${scopes[scopeOf6(cidr)]}`;
  });
  const queue = isLoopback || i.kind === 'ethernet' ? 1000 : 0;
  const lines = [
    ...addresses,
    ...addresses6,
    isLoopback
      ? `loop  txqueuelen ${queue}  (Local Loopback)`
      : `ether ${i.mac}  txqueuelen ${queue}  (Ethernet)`,
    'RX packets 0  bytes 0 (0.0 B)',
    'RX errors 0  dropped 0  overruns 0  frame 0',
    'TX packets 0  bytes 0 (0.0 B)',
    'TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0',
  ];
  return `${i.name}: flags=${flags}  mtu ${i.mtu}\n${lines.map((l) => `        ${l}\n`).join('')}\n`;
}

/** Formats the interface table for `netstat -i` and `ifconfig -s`. */
export function interfaceTable(interfaces: readonly Interface[]): string {
  const head =
    'Iface             MTU    RX-OK RX-ERR RX-DRP RX-OVR    TX-OK TX-ERR TX-DRP TX-OVR Flg\n';
  const counts = '        0      0      0 0             0      0      0      0';
  const rows = interfaces
    .filter((i) => i.up)
    .map((i) => {
      const letters = i.kind === 'loopback' ? 'LRU' : 'BMRU';
      return `${i.name.padEnd(15)} ${String(i.mtu).padStart(5)} ${counts} ${letters}\n`;
    });
  return head + rows.sort().join('');
}

function* runIfconfig(tool: Context): Sys<number> {
  const { flags, operands } = yield* tool.options({ short: tool.busybox ? 'a' : 'asv' });
  const { interfaces } = yield* sys.netinfo();
  const [name, ...change] = operands;
  if (change[0] === 'mtu') return yield* changeNetwork(tool, 'link', ['set', ...operands]);
  if (change.length > 0) return yield* tool.notSimulated(tool.args.join(' '));
  if (name !== undefined && !interfaces.some((i) => i.name === name))
    return yield* tool.fail(`${name}: error fetching interface information: Device not found`);
  const shown = interfaces.filter((i) =>
    name === undefined ? i.up || flags.has('a') : i.name === name,
  );
  shown.sort((a, b) => compareText(a.name, b.name));
  if (flags.has('s')) yield* tool.print(interfaceTable(shown));
  else
    for (const i of shown) yield* tool.print(tool.busybox ? interfaceText(i) : gnuInterfaceText(i));
  return 0;
}

function* runArp(tool: Context): Sys<number> {
  const { flags } = yield* tool.options({ short: 'anevHiAdsDtp' });
  const { neighbours } = yield* sys.netinfo();
  if (!tool.busybox && !flags.has('a')) {
    if (neighbours.length > 0)
      yield* tool.print(
        'Address                  HWtype  HWaddress           Flags Mask            Iface\n',
      );
    for (const n of neighbours)
      yield* tool.print(
        `${n.address.padEnd(24)} ether   ${n.mac}   C                     ${n.device}\n`,
      );
    return 0;
  }
  for (const n of neighbours) {
    const name = flags.has('n') ? undefined : yield* nameOf(n.address);
    yield* tool.print(
      `${name ?? '?'} (${n.address}) at ${n.mac} [ether]${tool.busybox ? ' ' : ''} on ${n.device}\n`,
    );
  }
  return 0;
}

export const NET_TOOLS: readonly Tool[] = [
  {
    name: 'ifconfig',
    usage: 'ifconfig [-a] [IFACE] [ADDRESS]',
    run: runIfconfig,
  },
  {
    name: 'route',
    usage: `route [-ne] [-A inet[6]] [{add|del} [-net|-host] TARGET [netmask MASK]
	[gw GATEWAY] [metric N] [mss BYTES] [window BYTES] [reject] [IFACE]]`,
    run: runRoute,
  },
  {
    name: 'arp',
    usage: `arp
[-vn]	[-H HWTYPE] [-i IF] -a [HOSTNAME]
[-v]		    [-i IF] -d HOSTNAME [pub]
[-v]	[-H HWTYPE] [-i IF] -s HOSTNAME HWADDR [temp]
[-v]	[-H HWTYPE] [-i IF] -s HOSTNAME HWADDR [netmask MASK] pub
[-v]	[-H HWTYPE] [-i IF] -Ds HOSTNAME IFACE [netmask MASK] pub`,
    run: runArp,
  },
];
