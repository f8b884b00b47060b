/**
 * tcpdump 4.99, for the packets that kernel/net/capture.ts sees. Differs: it can't read or write capture files,
 * takes host names only from /etc/hosts, and never buffers its output.
 */
import { english } from '../../../../lib/base/index.ts';
import { sys, SysError, type Sighting, type Sys } from '../../../kernel/index.ts';
import { formatTime } from '../../../shell/index.ts';
import type { Context, Options, Tool } from '../../tool.ts';
import { parseFilter, type Filter } from './filter.ts';
import { frameText, type Style } from './print.ts';

/** Printed in place of the real hint about `-v`, so that a saved capture also says what it lacks. */
const SCOPE =
  'tcpdump: Drydock shows connection attempts, pings and gossip, also inside VXLAN; ' +
  'it leaves out data, ACK, FIN, ARP and DNS packets\n';
const PACKET_TYPES =
  /^(aodv|carp|cnfp|domain|lmp|pgm(_zmtp1)?|ptp|radius|resp|rpc|rtc?p|snmp|someip|tftp|vat|vxlan|wb|zmtp1)$/;
const DIRECTIONS = ['in', 'out', 'inout'];

interface Plan {
  readonly fd: number;
  readonly limit: number;
  readonly isWanted: (sighting: Sighting) => boolean;
  readonly lineOf: (sighting: Sighting) => string;
}

interface Counts {
  readonly captured: number;
  readonly dropped: number;
}

function* readOptions(tool: Context): Sys<Options> {
  const options = yield* tool.options({
    short: 'i:c:nqtvDQ:T:s:B:Z:lpSKUw:r:AxXe',
    long: {
      interface: '=i',
      'list-interfaces': 'D',
      direction: '=Q',
      'snapshot-length': '=s',
      'no-promiscuous-mode': 'p',
      'packet-buffered': 'U',
      'immediate-mode': 'U',
      version: 'version',
    },
    refused: 'wrAxXe',
  });
  const { values } = options;
  if (!/^[1-9]\d*$/.test(values.get('c') ?? '1'))
    yield* tool.fail(`invalid packet count ${values.get('c')!}`);
  if (!DIRECTIONS.includes(values.get('Q') ?? 'inout'))
    yield* tool.fail(`unknown capture direction \`${values.get('Q')!}'`);
  const type = values.get('T')?.toLowerCase() ?? 'vxlan';
  if (!PACKET_TYPES.test(type)) yield* tool.fail(`unknown packet type \`${values.get('T')!}'`);
  if (type !== 'vxlan') yield* tool.notSimulated('-T other than vxlan');
  if (timesOf(options) === 3 || timesOf(options) > 4) yield* tool.notSimulated('-ttt');
  return options;
}

const timesOf = ({ all }: Options) => all.filter(([flag]) => flag === 't').length;

/** The interfaces in the order of `tcpdump -D`. The first is the default. */
function* listInterfaces(): Sys<(readonly [name: string, about: string])[]> {
  const { interfaces } = yield* sys.netinfo();
  const named = (isLoopback: boolean) =>
    interfaces.filter(({ kind, up }) => up && (kind === 'loopback') === isLoopback);
  return [
    ...named(false).map(({ name }) => [name, '[Up, Running, Connected]'] as const),
    ['any', '(Pseudo-device that captures on all interfaces) [Up, Running]'],
    ...named(true).map(({ name }) => [name, '[Up, Running, Loopback]'] as const),
  ];
}

function* hostNames(): Sys<Map<string, string>> {
  const text = yield* sys.attempt(sys.readText('/etc/hosts'));
  const lines = text instanceof SysError ? [] : [...text.matchAll(/^([^\s#]+)[ \t]+([^\s#]+)/gm)];
  return new Map(lines.reverse().map(([, address, name]) => [address!, name!]));
}

function timeText(unixUs: number, times: number): string {
  if (times === 1) return '';
  return formatTime(`${['%H:%M:%S', '', '%s'][times] ?? '%Y-%m-%d %H:%M:%S'}.%6N `, unixUs);
}

function* open(tool: Context, device: string, isPromiscuous: boolean): Sys<number> {
  const isAny = device === 'any';
  const fd = yield* sys.attempt(
    sys.capture({ device: isAny ? undefined : device, isPromiscuous: isPromiscuous && !isAny }),
  );
  if (!(fd instanceof SysError)) return fd;
  const reason =
    fd.errno === 'EPERM'
      ? "You don't have permission to perform this capture on that device\n(socket: Operation not permitted)"
      : 'No such device exists\n(No such device exists)';
  return yield* tool.fail(`${device}: ${reason}`);
}

/** Prints packets until there are enough, or a signal arrives. */
function* capture({ fd, limit, isWanted, lineOf }: Plan): Sys<Counts> {
  let counts: Counts = { captured: 0, dropped: 0 };
  while (counts.captured < limit) {
    counts = yield* sys.turn('capture', counts);
    const batch = yield* sys.attempt(sys.captured(fd), 'EINTR');
    if (batch instanceof SysError) break;
    const wanted = batch.sightings.filter(isWanted).slice(0, limit - counts.captured);
    counts = { captured: counts.captured + wanted.length, dropped: batch.dropped };
    if (wanted.length === 0) continue;
    const written = yield* sys.attempt(sys.write(1, wanted.map(lineOf).join('')), 'EINTR');
    if (written instanceof SysError) break;
  }
  return counts;
}

function planOf(fd: number, options: Options, isAny: boolean, filter: Filter, style: Style): Plan {
  const direction = options.values.get('Q') ?? 'inout';
  return {
    fd,
    limit: Number(options.values.get('c') ?? Infinity),
    isWanted: ({ frame, isOutgoing }) =>
      direction.includes(isOutgoing ? 'out' : 'in') && filter(frame),
    lineOf: ({ atUs, device, isOutgoing, frame }) => {
      const place = isAny ? `${device.padEnd(5)} ${isOutgoing ? 'Out' : 'In '} ` : '';
      return `${timeText(atUs, timesOf(options))}${place}${frameText(frame, style)}\n`;
    },
  };
}

function* runTcpdump(tool: Context): Sys<number> {
  const options = yield* readOptions(tool);
  const { flags, values, operands } = options;
  const interfaces = yield* listInterfaces();
  if (flags.has('version') || flags.has('D')) {
    const list = interfaces.map(([name, about], i) => `${i + 1}.${name} ${about}\n`).join('');
    yield* tool.print(flags.has('D') ? list : 'tcpdump version 4.99.3\nlibpcap version 1.10.3\n');
    return 0;
  }
  const given = values.get('i') ?? '1';
  const device = interfaces[Number(given) - 1]?.[0] ?? given;
  const isAny = device === 'any';
  for (const signal of ['INT', 'TERM', 'HUP'] as const)
    if ((yield* sys.sigaction(signal, 'catch')) === 'ignore' && signal === 'HUP')
      yield* sys.sigaction(signal, 'ignore');
  const fd = yield* open(tool, device, !flags.has('p'));
  const filter = yield* parseFilter(tool, operands.join(' '));
  const names = flags.has('n') ? undefined : yield* hostNames();
  const style = { names, isQuiet: flags.has('q'), isVxlan: flags.has('T') };
  yield* sys.notice(
    'tcpdump',
    english`Captures show connection attempts and their answers, pings and gossip. They leave out data, ARP, DNS, image pulls and the details of -v.`,
  );
  const link = isAny ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)';
  const length = Number(values.get('s')) || 262_144;
  yield* tool.say(
    `${isAny ? 'tcpdump: data link type LINUX_SLL2\n' : ''}${SCOPE}` +
      `listening on ${device}, link-type ${link}, snapshot length ${length} bytes\n`,
  );
  const plan = planOf(fd, options, isAny, filter, style);
  const { captured, dropped } = yield* capture(plan);
  yield* sys.sigpending();
  // A terminal has echoed "^C", which this newline ends.
  if (captured < plan.limit) yield* sys.write(1, '\n');
  const line = (count: number, what: string) =>
    `${count} packet${count === 1 ? '' : 's'} ${what}\n`;
  yield* tool.say(
    line(captured, 'captured') +
      line(captured + dropped, 'received by filter') +
      line(dropped, 'dropped by kernel'),
  );
  return 0;
}

export const tcpdump: Tool = {
  name: 'tcpdump',
  fixedName: true,
  only: 'gnu',
  gnuUsage: 'Usage: tcpdump [-DlnpqtU] [ -c count ] [ -i interface ] [ expression ]',
  helpOnError: true,
  run: runTcpdump,
};
