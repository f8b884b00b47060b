/** ip: links, addresses, routes and neighbors of a network namespace. Models iproute2 and BusyBox. */
import { subnetOf, sys, type NetInfo, type Sys } from '../../kernel/index.ts';
import { linkDetails, linkFlags, linkLine, linkState, scopeOf6, shownName } from './ip-link.ts';
import { changeNetwork } from './ip-change.ts';
import { runNetns } from './ip-netns.ts';
import type { Context } from '../tool.ts';

type Interface = NetInfo['interfaces'][number];

interface Manner {
  readonly oneLine: boolean;
  readonly brief: boolean;
  readonly details: boolean;
  /** `-4`, `-6`: only addresses of that family, with less link detail. */
  readonly family: 4 | 6 | undefined;
}

/** The arguments after `show`: one device, or filters. */
interface Wanted {
  device: string | undefined;
  kind: string | undefined;
  master: string | undefined;
  up: boolean;
  scope: string | undefined;
}

/** The output of `ip rule`: Linux's default routing rules, which never change in the simulator. */
const RULES =
  '0:\tfrom all lookup local \n32766:\tfrom all lookup main \n32767:\tfrom all lookup default \n';
const CHANGES = ['add', 'del', 'delete', 'set', 'flush', 'change', 'replace', 'append'];
const PREFIX_WORDS = ['show', 'list', 'lst', 'ls', 'sh', 's', 'l'];

function broadcast(cidr: string): string {
  const [address, bits] = cidr.split('/');
  const value = address!.split('.').reduce((n, part) => n * 256 + Number(part), 0);
  const host = 2 ** (32 - Number(bits)) - 1;
  const all = Math.floor(value / (host + 1)) * (host + 1) + host;
  return [24, 16, 8, 0].map((s) => Math.floor(all / 2 ** s) % 256).join('.');
}

/**
 * Formats an IPv6 address for `ip addr`. Docker's addresses have the flag that skips duplicate address
 * detection. BusyBox has no name for that flag and prints `flags 02`.
 */
function addressText6(tool: Context, cidr: string): string {
  const scope = scopeOf6(cidr);
  const nodad = scope === 'global' && tool.busybox ? 'flags 02 ' : '';
  return `    inet6 ${cidr} scope ${scope} ${nodad}\n       valid_lft forever preferred_lft forever\n`;
}

const scopeOf = (i: Interface) => (i.kind === 'loopback' ? 'host' : 'global');

function addressText(i: Interface, cidr: string): string {
  const earlier = i.addresses.slice(0, i.addresses.indexOf(cidr));
  const hasBroadcast = i.kind !== 'loopback' && !cidr.endsWith('/32') && earlier.length === 0;
  const brd = hasBroadcast ? ` brd ${broadcast(cidr)}` : '';
  const role = earlier.some((other) => subnetOf(other) === subnetOf(cidr)) ? ' secondary' : '';
  const scope = cidr.startsWith('127.') ? 'host' : 'global';
  const line = `    inet ${cidr}${brd} scope ${scope}${role} ${i.name}`;
  return `${line}\n       valid_lft forever preferred_lft forever\n`;
}

function brief(i: Interface, link: boolean, all: readonly Interface[]): string {
  const tail = link ? `${i.mac} <${linkFlags(i, all)}> ` : `${i.addresses.join(' ')} `;
  return `${shownName(i).padEnd(16)} ${linkState(i, all).padEnd(14)} ${tail}\n`;
}

/** -o: replace each line break with a backslash. */
const joined = (text: string) => `${text.slice(0, -1).replace(/\n/g, '\\')}\n`;

function interfaceText(
  tool: Context,
  i: Interface,
  all: readonly Interface[],
  link: boolean,
  manner: Manner,
): string {
  if (manner.brief) return brief(i, link, all);
  const head = linkLine(tool, i, all, link) + (manner.details ? linkDetails(i) : '');
  if (link) return manner.oneLine ? joined(head) : head;
  const addresses = [
    ...(manner.family === 6 ? [] : i.addresses.map((cidr) => addressText(i, cidr))),
    ...(manner.family === 4 ? [] : i.addresses6.map((cidr) => addressText6(tool, cidr))),
  ];
  if (manner.oneLine)
    return addresses.map((text) => joined(`${i.index}: ${i.name}${text}`)).join('');
  // With -4 or -6, show only the first line of the link's description, without its hardware address.
  const first = `${head.split('\n')[0]!}\n`;
  const shown =
    manner.family === undefined
      ? head
      : manner.family === 6 && tool.busybox
        ? first.replace(/ qdisc \S+/, '')
        : first;
  return shown + addresses.join('');
}

function parseWanted(words: readonly string[]): Wanted {
  const wanted: Wanted = {
    device: undefined,
    kind: undefined,
    master: undefined,
    scope: undefined,
    up: false,
  };
  for (let i = 0; i < words.length; i++) {
    const word = words[i]!;
    if (word === 'up') wanted.up = true;
    else if (word === 'type') wanted.kind = words[++i];
    else if (word === 'master') wanted.master = words[++i];
    else if (word === 'scope') wanted.scope = words[++i];
    else if (word === 'dev') wanted.device = words[++i];
    else wanted.device = word;
  }
  return wanted;
}

function* showInterfaces(
  tool: Context,
  info: NetInfo,
  link: boolean,
  rest: readonly string[],
  manner: Manner,
): Sys<number> {
  const { device, kind, master, up, scope } = parseWanted(rest);
  const all = info.interfaces;
  if (device !== undefined && !all.some((i) => i.name === device)) {
    yield* tool.say(
      tool.busybox ? `ip: can't find device '${device}'\n` : `Device "${device}" does not exist.\n`,
    );
    return tool.busybox && link ? 2 : 1;
  }
  for (const i of all) {
    if (device !== undefined && i.name !== device) continue;
    if (kind !== undefined && i.kind !== kind) continue;
    if (master !== undefined && i.master !== master) continue;
    if (up && !i.up) continue;
    if (scope !== undefined && scopeOf(i) !== scope) continue;
    const asked = manner.family === 6 ? i.addresses6 : i.addresses;
    if (!link && manner.family !== undefined && asked.length === 0) continue;
    yield* tool.print(interfaceText(tool, i, all, link, manner));
  }
  return 0;
}

export function* runIp(tool: Context): Sys<number> {
  const objectAt = tool.args.findIndex((word) => !word.startsWith('-'));
  const first = tool.args[objectAt] ?? '';
  if (!tool.busybox && /^-n(etns)?$/.test(tool.args[objectAt - 1] ?? ''))
    return yield* runNetns(tool, ['exec', first, 'ip', ...tool.args.toSpliced(objectAt - 1, 2)]);
  if (/^net(ns?)?$/.test(first)) return yield* runNetns(tool, tool.args.slice(objectAt + 1));
  const isOption = (word: string) => /^-(4|6|br|brief|c|o|oneline|s|d|color.*|h|a|n)$/.test(word);
  const options = tool.args.filter(isOption);
  const words = tool.args.filter((word) => !isOption(word));
  const manner: Manner = {
    oneLine: options.some((o) => o === '-o' || o === '-oneline'),
    details: options.includes('-d'),
    brief: options.some((o) => o.startsWith('-br')),
    family: options.includes('-4') ? 4 : options.includes('-6') ? 6 : undefined,
  };
  const unknown = options.find((word) => !/^-(4|6|o|oneline|f.*)$/.test(word));
  const object = words[0] ?? '';
  if (tool.busybox && (unknown !== undefined || object === '')) return yield* tool.usage();
  const fits = (full: string) => object !== '' && full.startsWith(object);
  const isShown = PREFIX_WORDS.includes(words[1] ?? '');
  const rest = words.slice(isShown ? 2 : 1);
  if (!isShown && CHANGES.includes(rest[0] ?? '')) return yield* changeNetwork(tool, object, rest);
  const info = yield* sys.netinfo();
  if (fits('address')) return yield* showInterfaces(tool, info, false, rest, manner);
  if (fits('link')) return yield* showInterfaces(tool, info, true, rest, manner);
  if (fits('route') && manner.family === 6) return yield* routes6(tool, info);
  if (fits('route')) return yield* routes(tool, info, rest);
  if (fits('neighbour') || fits('neighbor')) {
    const more = tool.busybox ? 'ref 1 used 0/0/0 probes 1 ' : '';
    for (const n of info.neighbours)
      yield* tool.print(
        `${n.address} dev ${n.device} lladdr ${n.mac} ${more}${n.vtep === undefined ? 'REACHABLE' : 'PERMANENT'}\n`,
      );
    return 0;
  }
  if (object === '') {
    yield* tool.say(
      'Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\n       ip [ -force ] -batch filename\n',
    );
    return 255;
  }
  if (fits('rule') && rest.length === 0) {
    yield* tool.print(RULES);
    return 0;
  }
  if (['rule', 'tunnel', 'maddr', 'monitor', 'xfrm', 'vrf'].some((o) => o.startsWith(object)))
    return yield* tool.notSimulated(tool.args.join(' '));
  if (tool.busybox) return yield* tool.usage();
  yield* tool.say(`Object "${object}" is unknown, try "ip help".\n`);
  return 1;
}

/** Sort key for a route in the kernel's table: by address, with the default route first. */
function routeKey(destination: string): number {
  if (destination === 'default') return -1;
  const address = destination.split('/')[0]!;
  return address.split('.').reduce((n, part) => n * 256 + Number(part), 0);
}

const numberOf = (address: string) =>
  address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

function isWithin(address: string, cidr: string): boolean {
  const [base = '', bits = '32'] = cidr === 'default' ? ['0.0.0.0', '0'] : cidr.split('/');
  const size = 2 ** (32 - Number(bits));
  return Math.floor(numberOf(address) / size) === Math.floor(numberOf(base) / size);
}

/** The most specific route to an address. */
export function routeFor(info: NetInfo, address: string): NetInfo['routes'][number] | undefined {
  const bitsOf = (destination: string) => Number(/\/(\d+)$/.exec(destination)?.[1] ?? 0);
  return info.routes
    .filter((r) => isWithin(address, r.destination))
    .sort((a, b) => bitsOf(b.destination) - bitsOf(a.destination))[0];
}

/** `ip route get`: the route a packet would take. */
function* routeTo(tool: Context, info: NetInfo, address: string): Sys<number> {
  if (!/^\d+(?:\.\d+){3}$/.test(address)) {
    yield* tool.say(`Error: any valid prefix is expected rather than "${address}".\n`);
    return 1;
  }
  const own = info.interfaces.find((i) =>
    i.addresses.some((a) =>
      i.kind === 'loopback' ? isWithin(address, a) : a.startsWith(`${address}/`),
    ),
  );
  const tail = tool.busybox ? '' : ' uid 0 \n    cache ';
  if (own) {
    yield* tool.print(
      tool.busybox
        ? `local ${address} dev lo  src ${address} \n`
        : `local ${address} dev lo src ${address}${tail}<local> \n`,
    );
    return 0;
  }
  const route = routeFor(info, address);
  if (!route) {
    yield* tool.say(
      tool.busybox
        ? 'ip: RTNETLINK answers: Network is unreachable\n'
        : 'RTNETLINK answers: Network is unreachable\n',
    );
    return 2;
  }
  const out = info.interfaces.find((i) => i.name === route.device);
  const source = route.source ?? out?.addresses[0]?.split('/')[0] ?? '';
  const via = route.gateway === undefined ? '' : `via ${route.gateway} `;
  const gap = tool.busybox ? ' ' : '';
  yield* tool.print(`${address} ${via}dev ${route.device}${gap} src ${source}${tail || ' '}\n`);
  return 0;
}

function* routes(tool: Context, info: NetInfo, rest: readonly string[]): Sys<number> {
  if (rest[0] === 'get') return yield* routeTo(tool, info, rest[1] ?? '');
  const destinationOf = (text: string) => (text === '0.0.0.0/0' ? 'default' : text);
  // In BusyBox, `ip route show default` lists every route, because "default" is read as the prefix 0.0.0.0/0.
  const wanted = parseWanted(rest).device;
  const device = tool.busybox && wanted === 'default' ? undefined : wanted;
  const list = info.routes
    .map((r) => ({ ...r, destination: destinationOf(r.destination) }))
    .filter((r) => device === undefined || r.device === device || r.destination === device)
    .sort((a, b) => routeKey(a.destination) - routeKey(b.destination));
  for (const r of list) {
    const out = info.interfaces.find((i) => i.name === r.device);
    const isDown = !tool.busybox && out && linkState(out, info.interfaces) === 'DOWN';
    const via = r.gateway === undefined ? '' : ` via ${r.gateway}`;
    const direct = tool.busybox ? ' scope link ' : ' proto kernel scope link';
    const kernel = r.gateway === undefined ? direct : '';
    const source = r.source === undefined || r.gateway !== undefined ? '' : ` src ${r.source}`;
    const state = isDown ? ' linkdown' : '';
    yield* tool.print(`${r.destination}${via} dev ${r.device}${kernel}${source}${state} \n`);
  }
  return 0;
}

function* routes6(tool: Context, { routes6: list }: NetInfo): Sys<number> {
  const isDefault = (r: { destination: string }) => r.destination === 'default';
  const sorted = [...list].sort((a, b) => Number(isDefault(a)) - Number(isDefault(b)));
  for (const { destination, gateway, device } of sorted) {
    const via = gateway === undefined ? '' : ` via ${gateway}`;
    const metric = gateway === undefined ? 256 : 1024;
    const more = tool.busybox
      ? `  metric ${metric} `
      : `${gateway === undefined ? ' proto kernel' : ''} metric ${metric} pref medium`;
    yield* tool.print(`${destination}${via} dev ${device}${more}\n`);
  }
  const last = list.find((r) => r.destination === 'fe80::/64');
  if (tool.busybox && last)
    yield* tool.print(`multicast ff00::/8 dev ${last.device}  metric 256 \n`);
  return 0;
}
