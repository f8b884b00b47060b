/** ipvsadm 1.31. It lists services, connections and counters, and sets timeouts. Only Docker adds services. */
import { english } from '../../../lib/base/index.ts';
import { parseAddress, sys, SysError } from '../../kernel/index.ts';
import type { IpvsConnection, IpvsCounters, NetFlows, NetInfo, Sys } from '../../kernel/index.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';
import { notePartial } from './conntrack.ts';
import { SERVICES } from './services.ts';

type Service = NetInfo['ipvs'][number];

const VERSION = 'IP Virtual Server version 1.2.1 (size=4096)\n';
const COUNTERS = ['conns', 'inPackets', 'outPackets', 'inBytes', 'outBytes'] as const;

const destinationColumn = (address: string) => `  -> ${`${address}:0`.padEnd(28)}`;

function listServices(services: readonly Service[], { ipvsConnections }: NetFlows): string[] {
  const rows = services.flatMap(({ mark, scheduler, destinations }) => [
    `FWM  ${mark} ${scheduler}`,
    ...destinations.map(({ address, weight }) => {
      const own = ipvsConnections.filter((one) => one.mark === mark && one.destination === address);
      // Linux counts a connection as active from its first SYN (`tcp_state_active_table`).
      const active = own.filter(({ state }) => /^(ESTABLISHED|SYN_RECV)$/.test(state)).length;
      const counts = [active, own.length - active].map((count) => String(count).padEnd(10));
      return `${destinationColumn(address)} Masq    ${String(weight).padEnd(6)} ${counts.join(' ')}`;
    }),
  ]);
  return [
    'Prot LocalAddress:Port Scheduler Flags',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
    ...rows,
  ];
}

function listCounters(services: readonly Service[], flows: NetFlows, isExact: boolean): string[] {
  const amount = (count: number) => {
    if (isExact || count < 1e8) return count;
    if (count < 1e9) return `${Math.floor(count / 1e3)}K`;
    return count < 1e11 ? `${Math.floor(count / 1e6)}M` : `${Math.floor(count / 1e9)}G`;
  };
  const columns = (counters: IpvsCounters | undefined) =>
    COUNTERS.map((name) => ` ${amount(counters?.[name] ?? 0)}`.padStart(9)).join('');
  const rows = services.flatMap(({ mark, destinations }) => {
    const counters = flows.ipvsCounters[mark] ?? {};
    return [
      `FWM  ${mark}`.padEnd(33) + columns(counters['']),
      ...destinations.map(({ address }) => destinationColumn(address) + columns(counters[address])),
    ];
  });
  return [
    'Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes',
    '  -> RemoteAddress:Port',
    ...rows,
  ];
}

function listConnections(connections: readonly IpvsConnection[], isNumeric: boolean): string[] {
  const place = (address: string, port: number) =>
    `${address}:${(isNumeric ? undefined : SERVICES[port]) ?? port}`;
  const twoDigits = (value: number) => String(Math.floor(value)).padStart(2, '0');
  const rows = connections.map((one) =>
    [
      one.protocol.toUpperCase(),
      `${twoDigits(one.secondsLeft / 60)}:${twoDigits(one.secondsLeft % 60)}`.padEnd(6),
      one.state.padEnd(11),
      place(one.src, one.srcPort).padEnd(18),
      place(one.dst, one.dstPort).padEnd(18),
      place(one.destination, one.dstPort),
    ].join(' '),
  );
  return [
    'IPVS connection entries',
    'pro expire state       source             virtual            destination',
    ...rows,
  ];
}

function listRules(services: readonly Service[]): string[] {
  return services.flatMap(({ mark, scheduler, destinations }) => [
    `-A -f ${mark} -s ${scheduler}`,
    ...destinations.map(({ address, weight }) => `-a -f ${mark} -r ${address}:0 -m -w ${weight}`),
  ]);
}

function sorted(services: readonly Service[]): Service[] {
  return services
    .toSorted((a, b) => a.mark - b.mark)
    .map((service) => ({
      ...service,
      destinations: service.destinations.toSorted(
        (a, b) => parseAddress(a.address)! - parseAddress(b.address)!,
      ),
    }));
}

function* refuse(tool: Context, text: string, status: number): Sys<never> {
  yield* tool.say(`${text}\n`);
  throw new ToolExit(status);
}

function* runIpvsadm(tool: Context): Sys<number> {
  const unsupported = tool.args.find((arg) =>
    /^(-[AEDCRaedtu]$|--(rate|thresholds|persistent-conn|daemon|nosort|add|edit|delete|clear))/.test(
      arg,
    ),
  );
  if (unsupported) return yield* tool.notSimulated(unsupported);
  const { flags, values, operands } = yield* tool.options({
    short: 'lLnScZf:',
    long: {
      list: 'l',
      numeric: 'n',
      save: 'S',
      connection: 'c',
      zero: 'Z',
      'fwmark-service': '=f',
      stats: 'stats',
      exact: 'exact',
      sort: 'sort',
      timeout: 'timeout',
      set: 'set',
    },
  });
  const flows = yield* sys.attempt(sys.netflows(), 'EPERM');
  if (flows instanceof SysError)
    return yield* refuse(tool, "Can't initialize ipvs: Permission denied (you must be root)", 2);
  const { ipvs, ipvsTimeouts } = yield* sys.netinfo();
  if (flags.has('set')) {
    if (!/^\d+ \d+ \d+$/.test(operands.join(' ')))
      yield* tool.fail('--set option requires 3 timeout values', 2);
    yield* sys.netconfig({
      ipvsTimeouts: ipvsTimeouts.map((old, i) => Number(operands[i]) || old),
    });
    return 0;
  }
  if (operands.length > 0) yield* refuse(tool, `unexpected argument ${operands[0]!}`, 2);
  const services = sorted(ipvs).filter(({ mark }) => mark === Number(values.get('f') ?? mark));
  if (flags.has('f') && services.length === 0) yield* refuse(tool, 'No such service', 1);
  if (flags.has('Z')) {
    yield* sys.netconfig({ zeroIpvs: services.map(({ mark }) => mark) });
    return 0;
  }
  const print = (lines: readonly string[]) => tool.print(lines.map((line) => `${line}\n`).join(''));
  if (flags.has('timeout')) yield* print([`Timeout (tcp tcpfin udp): ${ipvsTimeouts.join(' ')}`]);
  else if (flags.has('S')) yield* print(listRules(services));
  else if (flags.has('stats')) {
    yield* sys.notice(
      'ipvsadm --stats',
      english`Packet and byte counts are lower than on a real host, because Drydock sends fewer, larger packets.`,
    );
    if (!flags.has('f')) yield* tool.print(VERSION);
    yield* print(listCounters(services, flows, flags.has('exact')));
  } else {
    yield* notePartial(flows);
    if (flags.has('c')) yield* print(listConnections(flows.ipvsConnections, flags.has('n')));
    else {
      if (!flags.has('f')) yield* tool.print(VERSION);
      yield* print(listServices(services, flows));
    }
  }
  return 0;
}

export const ipvsadm: Tool = { name: 'ipvsadm', folder: 'sbin', run: runIpvsadm, only: 'gnu' };
