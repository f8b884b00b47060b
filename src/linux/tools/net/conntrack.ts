/** conntrack 1.4.7. It lists and counts the entries of kernel/net/flows.ts, but can't change or follow them. */
import { english, wordTable } from '../../../lib/base/index.ts';
import { cidrHas, parseAddress6, subnetOf, sys, SysError } from '../../kernel/index.ts';
import type { ConntrackEntry, NetFlows, Sys } from '../../kernel/index.ts';
import { ToolExit, type Context, type Options, type Tool } from '../tool.ts';
import { PROTOCOLS } from './firewall/rule.ts';
import { portOf } from './services.ts';

type Filter = (entry: ConntrackEntry) => boolean;
type Tuple = 'original' | 'reply';

const VERSION = 'conntrack v1.4.7 (conntrack-tools)';
const ADDRESSES: Readonly<Record<string, readonly [Tuple, 'src' | 'dst']>> = wordTable({
  s: ['original', 'src'],
  d: ['original', 'dst'],
  r: ['reply', 'src'],
  q: ['reply', 'dst'],
});
const PORTS: Readonly<Record<string, readonly [Tuple, 'srcPort' | 'dstPort']>> = wordTable({
  sport: ['original', 'srcPort'],
  dport: ['original', 'dstPort'],
  'reply-port-src': ['reply', 'srcPort'],
  'reply-port-dst': ['reply', 'dstPort'],
});
const TCP_STATES =
  /^(NONE|SYN_SENT2?|SYN_RECV|ESTABLISHED|FIN_WAIT|CLOSE_WAIT|LAST_ACK|TIME_WAIT|CLOSE)$/;

const isAssured: Filter = ({ protocol, isReplied }) => protocol === 'tcp' && isReplied;
const hasSourceNat: Filter = ({ original, reply }) =>
  original.src !== reply.dst || original.srcPort !== reply.dstPort;
const hasDestinationNat: Filter = ({ original, reply }) =>
  original.dst !== reply.src || original.dstPort !== reply.srcPort;
const STATUSES: Readonly<Record<string, Filter>> = wordTable({
  ASSURED: isAssured,
  SEEN_REPLY: ({ isReplied }) => isReplied,
  UNREPLIED: ({ isReplied }) => !isReplied,
});

/** Raises a notice if the kernel has discarded closed connections early. */
export function* notePartial({ isPartial }: NetFlows): Sys<void> {
  if (isPartial)
    yield* sys.notice(
      'closed connections',
      english`A node remembers only its latest 1,024 closed connections, so a real host would list more.`,
    );
}

function* usageError(tool: Context, text: string): Sys<never> {
  yield* tool.say(
    `${VERSION}: ${text}\nTry \`conntrack -h' or 'conntrack --help' for more information.\n`,
  );
  throw new ToolExit(2);
}

function readOptions(tool: Context): Sys<Options> {
  return tool.options({
    short: 'LCVp:s:d:r:q:u:f:o:ngjDEFGISUz',
    long: {
      dump: 'L',
      count: 'C',
      version: 'V',
      proto: '=p',
      protonum: '=p',
      src: '=s',
      dst: '=d',
      'orig-src': '=s',
      'orig-dst': '=d',
      'reply-src': '=r',
      'reply-dst': '=q',
      sport: '=sport',
      dport: '=dport',
      'orig-port-src': '=sport',
      'orig-port-dst': '=dport',
      'reply-port-src': '=reply-port-src',
      'reply-port-dst': '=reply-port-dst',
      state: '=state',
      status: '=u',
      family: '=f',
      output: '=o',
      'src-nat': 'n',
      'dst-nat': 'g',
      'any-nat': 'j',
      delete: 'D',
      event: 'E',
      flush: 'F',
      stats: 'S',
    },
    refused: 'DEFGISUz',
  });
}

/** The filter for one option. `protocol` is the one that an earlier `-p` chose. */
function* filterOf(tool: Context, flag: string, value: string, protocol: string): Sys<Filter> {
  const address = ADDRESSES[flag];
  const port = PORTS[flag];
  if (address) {
    const cidr = value.includes('/') ? value : `${value}/${value.includes(':') ? 128 : 32}`;
    if (!subnetOf(cidr) && parseAddress6(value) === undefined)
      yield* usageError(tool, `Invalid IP address \`${value}'`);
    return (entry) => cidrHas(cidr, entry[address[0]][address[1]]);
  }
  if ((port && !/^(tcp|udp)$/.test(protocol)) || (flag === 'state' && protocol !== 'tcp'))
    yield* usageError(tool, `unknown option \`--${flag}'`);
  if (port) return (entry) => entry[port[0]][port[1]] === portOf(value);
  switch (flag) {
    case 'p':
      return (entry) => entry.protocol === protocol;
    case 'state':
      if (!TCP_STATES.test(value)) yield* usageError(tool, `unknown TCP state \`${value}'`);
      return ({ state }) => state === value;
    case 'u':
      return STATUSES[value.toUpperCase()] ?? (yield* tool.notSimulated(`--status ${value}`));
    case 'f':
      if (!/^ipv[46]$/.test(value)) yield* usageError(tool, `\`${value}' unsupported protocol`);
      return ({ original }) => original.dst.includes(':') === (value === 'ipv6');
    case 'n':
      return hasSourceNat;
    case 'g':
      return hasDestinationNat;
    case 'j':
      return (entry) => hasSourceNat(entry) || hasDestinationNat(entry);
    default:
      return () => true;
  }
}

function* filtersOf(tool: Context, { all }: Options): Sys<Filter[]> {
  const filters: Filter[] = [];
  let protocol = '';
  for (const [flag, value = ''] of all) {
    if (flag === 'p')
      protocol =
        Object.entries(PROTOCOLS).find((entry) => entry.includes(value.toLowerCase()))?.[0] ??
        (yield* usageError(tool, `\`${value}' unsupported protocol`));
    filters.push(yield* filterOf(tool, flag, value, protocol));
  }
  return filters;
}

function entryText(entry: ConntrackEntry, isExtended: boolean): string {
  const { protocol, secondsLeft, state, original, reply, isReplied, id } = entry;
  const tuple = ({ src, dst, srcPort, dstPort }: typeof original, type: number) =>
    `src=${src} dst=${dst} ${id === undefined ? `sport=${srcPort} dport=${dstPort}` : `type=${type} code=0 id=${id}`}`;
  const words = [
    isExtended && (original.dst.includes(':') ? 'ipv6     10' : 'ipv4     2'),
    `${protocol.padEnd(8)} ${PROTOCOLS[protocol]!} ${Math.floor(secondsLeft)}`,
    state,
    tuple(original, 8),
    !isReplied && '[UNREPLIED]',
    tuple(reply, 0),
    isAssured(entry) && '[ASSURED]',
  ];
  return `${words.filter(Boolean).join(' ')} mark=0 use=1\n`;
}

function* runConntrack(tool: Context): Sys<number> {
  const options = yield* readOptions(tool);
  const { flags, values, operands } = options;
  if (flags.has('V')) {
    yield* tool.print(`${VERSION}\n`);
    return 0;
  }
  if (!flags.has('L') && !flags.has('C')) yield* tool.help(flags.size > 0 ? 2 : 0);
  const extra = operands.find((operand) => operand !== 'conntrack');
  if (extra !== undefined) yield* tool.notSimulated(`the argument ${extra}`);
  const output = values.get('o');
  if (output !== undefined && output !== 'extended') yield* tool.notSimulated(`-o ${output}`);
  const filters = yield* filtersOf(tool, options);
  const flows = yield* sys.attempt(sys.netflows(), 'EPERM');
  if (flows instanceof SysError) {
    const reason = 'sorry, you must be root or get CAP_NET_ADMIN capability to do this';
    yield* tool.say(`${VERSION}: Operation failed: ${reason}\n`);
    return 1;
  }
  yield* sys.notice(
    'conntrack',
    english`The table has the connections and pings of programs. It leaves out DNS, image pulls, VXLAN, gossip and Swarm's management traffic.`,
  );
  yield* notePartial(flows);
  const entries = flows.conntrack.filter((entry) => filters.every((filter) => filter(entry)));
  if (flags.has('C')) yield* tool.print(`${entries.length}\n`);
  else {
    for (const entry of entries) yield* tool.print(entryText(entry, output !== undefined));
    yield* tool.flush();
    yield* tool.say(`${VERSION}: ${entries.length} flow entries have been shown.\n`);
  }
  return 0;
}

export const conntrack: Tool = {
  name: 'conntrack',
  fixedName: true,
  gnuUsage: 'Usage: conntrack [commands] [options]',
  usageStatus: 2,
  run: runConntrack,
};
