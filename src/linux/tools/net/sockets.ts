/** ss and netstat: sockets and routes of a network namespace. Models iproute2, net-tools and BusyBox. */
import { english } from '../../../lib/base/index.ts';
import { sys, type NetInfo, type Sys } from '../../kernel/index.ts';
import { interfaceTable, routeRows } from './net-tools.ts';
import { type Context, type Options, type Tool } from '../tool.ts';
import { largest } from '../../shell/index.ts';

type Socket = NetInfo['sockets'][number];

/**
 * Filters sockets by the requested protocols and states. `ss` and `netstat` interpret these flags the same
 * way.
 */
function chosen(sockets: readonly Socket[], { flags }: Options): Socket[] {
  const any = !flags.has('t') && !flags.has('u');
  return sockets.filter((s) => {
    if (!any && !flags.has(s.protocol === 'tcp' ? 't' : 'u')) return false;
    if (flags.has('4') !== flags.has('6') && flags.has('6') !== isSix(s)) return false;
    const listening = s.state === 'LISTEN';
    return flags.has('a') || (flags.has('l') ? listening : !listening);
  });
}

const isSix = (s: Socket) => s.local.address.includes(':');
const anywhere = (s: Socket) => (isSix(s) ? '::' : '0.0.0.0');

function* runNetstat(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: tool.busybox ? 'tulnapreWx' : 'tulnapreWxi',
    long: { numeric: 'n', listening: 'l', tcp: 't', udp: 'u', programs: 'p', all: 'a', route: 'r' },
  });
  const { flags } = options;
  const info = yield* sys.netinfo();
  if (flags.has('i')) {
    yield* tool.print(`Kernel Interface table\n${interfaceTable(info.interfaces)}`);
    return 0;
  }
  if (flags.has('r')) {
    const head = 'Destination     Gateway         Genmask         Flags   MSS Window  irtt Iface';
    yield* tool.print(`Kernel IP routing table\n${head}\n`);
    for (const r of routeRows(info, flags.has('n')))
      yield* tool.print(`${r.addresses}${r.flags.padEnd(8)}  0 0          0 ${r.device}\n`);
    return 0;
  }
  const kind = flags.has('l')
    ? '(only servers)'
    : flags.has('a')
      ? '(servers and established)'
      : '(w/o servers)';
  const pad = tool.busybox ? 12 : 11;
  const program = flags.has('p') ? `${tool.busybox ? '' : '    '}PID/Program name` : '';
  const head = 'Proto Recv-Q Send-Q Local Address           Foreign Address         ';
  yield* tool.print(
    `Active Internet connections ${kind}\n${head}${'State'.padEnd(pad)}${program}\n`,
  );
  for (const s of chosen(info.sockets, options)) {
    const state = s.protocol === 'udp' ? '' : s.state === 'LISTEN' ? 'LISTEN' : 'ESTABLISHED';
    const local = `${s.local.address || anywhere(s)}:${s.local.port}`.padEnd(23);
    const peer = (s.peer ? `${s.peer.address}:${s.peer.port}` : `${anywhere(s)}:*`).padEnd(23);
    const name = `${s.protocol}${isSix(s) && !tool.busybox ? '6' : ''}`.padEnd(5);
    const owner = flags.has('p') ? ` ${s.pid ? `${s.pid}/${s.program ?? ''}` : '-'}` : '';
    const waiting = String(s.queue?.[0] ?? 0).padStart(6);
    yield* tool.print(`${name} ${waiting}      0 ${local} ${peer} ${state.padEnd(pad)}${owner}\n`);
  }
  return 0;
}

/** Columns are sized to their contents. Addresses are right-aligned against their port. */
function ssTable(rows: readonly (readonly string[])[], right: ReadonlySet<number>): string {
  const widths = rows[0]!.map((_, i) => largest(rows.map((row) => row[i]!.length)));
  const line = (row: readonly string[]) =>
    row.map((c, i) => (right.has(i) ? c.padStart(widths[i]!) : c.padEnd(widths[i]!))).join('');
  return rows.map((row) => `${line(row)}\n`).join('');
}

/** Formats the socket counts for `ss -s`. */
function summary(sockets: readonly Socket[]): string {
  const row = (name: string, of: readonly Socket[]) => {
    const six = of.filter(isSix).length;
    return `${name}\t  ${[of.length, of.length - six, six].map((n) => String(n).padEnd(9)).join(' ')}\n`;
  };
  const tcp = sockets.filter((s) => s.protocol === 'tcp');
  const udp = sockets.filter((s) => s.protocol === 'udp');
  const estab = tcp.filter((s) => s.state === 'ESTAB').length;
  return (
    `Total: ${sockets.length}\nTCP:   ${tcp.length} (estab ${estab}, closed 0, orphaned 0, timewait 0)\n\n` +
    `Transport Total     IP        IPv6\n${row('RAW', [])}${row('UDP', udp)}${row('TCP', tcp)}` +
    `${row('INET', sockets)}${row('FRAG', [])}\n`
  );
}

function* runSs(tool: Context): Sys<number> {
  const options = yield* tool.options({
    short: '46tulnapxsHeimr',
    long: { numeric: 'n', listening: 'l', tcp: 't', udp: 'u', processes: 'p', all: 'a' },
  });
  const { flags } = options;
  const info = yield* sys.netinfo();
  if (flags.has('s')) {
    yield* tool.print(summary(info.sockets));
    return 0;
  }
  const withNetid = flags.has('t') === flags.has('u');
  const address = (s: Socket, text: string) =>
    s.isDualStack ? '*:' : isSix(s) ? `[${text}]:` : `${text}:`;
  const head = ['State ', 'Recv-Q ', 'Send-Q ', 'Local Address:', 'Port ', 'Peer Address:', 'Port'];
  const rows: string[][] = flags.has('H') ? [] : [['Netid ', ...head, 'Process']];
  const filter = options.operands.join(' ');
  const [, side, port] = /^\(? *([sd])port *(?:=|==|eq)? *:?(\d+) *\)?$/.exec(filter) ?? [];
  if (filter && !port)
    yield* sys.notice(
      'ss',
      english`Filters other than "sport = :PORT" and "dport = :PORT" are ignored.`,
    );
  for (const s of chosen(info.sockets, options)) {
    if (port && (side === 's' ? s.local : s.peer)?.port !== Number(port)) continue;
    const listens = s.state === 'LISTEN';
    const state = s.protocol === 'udp' && listens ? 'UNCONN' : s.state;
    const owner = s.pid ? ` users:(("${s.program ?? ''}",pid=${s.pid},fd=4))` : '';
    rows.push([
      `${s.protocol} `,
      `${state} `,
      ...(s.queue ?? [0, listens && s.protocol === 'tcp' ? 4096 : 0]).map((n) => `${n} `),
      address(s, s.local.address || anywhere(s)),
      `${s.local.port} `,
      address(s, s.peer?.address ?? anywhere(s)),
      String(s.peer?.port ?? '*'),
      flags.has('p') ? owner : '',
    ]);
  }
  const shown = withNetid ? rows : rows.map((row) => row.slice(1));
  const shift = withNetid ? 1 : 0;
  if (shown.length > 0) yield* tool.print(ssTable(shown, new Set([3 + shift, 5 + shift])));
  return 0;
}

export const SOCKET_TOOLS: readonly Tool[] = [
  {
    name: 'netstat',
    usage: 'netstat [-ral] [-tuwx] [-enWp]',
    gnuUsage: `usage: netstat [-vWeenNcCF] [<Af>] -r         netstat {-V|--version|-h|--help}
       netstat [-vWnNcaeol] [<Socket> ...]
       netstat { [-vWeenNac] -i | [-cnNe] -M | -s [-6tuw] }`,
    helpOnError: true,
    usageStatus: 3,
    run: runNetstat,
  },
  {
    name: 'ss',
    folder: 'sbin',
    fixedName: true,
    gnuUsage: 'Usage: ss [ OPTIONS ]\n       ss [ OPTIONS ] [ FILTER ]',
    helpOnError: true,
    usageStatus: 255,
    run: runSs,
  },
];
