/** Parsing of an iptables rule specification into the canonical form that `iptables -S` prints. */
import { wordTable } from '../../../../lib/base/index.ts';
import {
  formatPrefix,
  parseAddress,
  prefixOf,
  RATE_UNITS,
  sys,
  SysError,
} from '../../../kernel/index.ts';
import type { Sys } from '../../../kernel/index.ts';
import { ToolExit, type Context } from '../../tool.ts';
import { portOf } from '../services.ts';

export const VERSION = 'iptables v1.8.9 (nf_tables)';
const HINT = "Try `iptables -h' or 'iptables --help' for more information.\n";

export const PROTOCOLS: Readonly<Record<string, string>> = wordTable({
  all: '0',
  icmp: '1',
  tcp: '6',
  udp: '17',
  gre: '47',
  esp: '50',
  ah: '51',
  sctp: '132',
});
export const ICMP_TYPES: Readonly<Record<string, string>> = wordTable({
  any: 'any',
  'echo-reply': '0',
  'destination-unreachable': '3',
  'fragmentation-needed': '3/4',
  'echo-request': '8',
  'time-exceeded': '11',
});
const STATES = ['INVALID', 'NEW', 'RELATED', 'ESTABLISHED', 'UNTRACKED', 'DNAT'];
const REJECT_TYPES =
  /^(tcp-reset|icmp-(net|host|port)-unreachable|icmp-(net|host|admin)-prohibited)$/;

const ALIASES: Readonly<Record<string, string>> = wordTable({
  '--source': '-s',
  '--src': '-s',
  '--destination': '-d',
  '--dst': '-d',
  '--in-interface': '-i',
  '--out-interface': '-o',
  '--protocol': '-p',
  '--jump': '-j',
  '--match': '-m',
  '--source-port': '--sport',
  '--destination-port': '--dport',
  '--source-ports': '--sports',
  '--destination-ports': '--dports',
});
const BASIC = ['-s', '-d', '-i', '-o', '-p'];
/** The options of each match module and target, in the order in which iptables prints them. */
const EXTENSIONS: Readonly<Record<string, readonly string[]>> = wordTable({
  tcp: ['--sport', '--dport', '--tcp-flags'],
  udp: ['--sport', '--dport'],
  icmp: ['--icmp-type'],
  multiport: ['--sports', '--dports'],
  state: ['--state'],
  conntrack: ['--ctstate', '--ctorigdst', '--ctorigdstport', '--ctdir'],
  iprange: ['--src-range', '--dst-range'],
  comment: ['--comment'],
  limit: ['--limit', '--limit-burst'],
  REJECT: ['--reject-with'],
  LOG: ['--log-prefix', '--log-level'],
});
const LOG_LEVELS = ['emerg', 'alert', 'crit', 'error', 'warning', 'notice', 'info', 'debug'];
const SYN = ['--tcp-flags', 'FIN,SYN,RST,ACK', 'SYN'];

export function* usageError(tool: Context, text: string, prefix = `${VERSION}: `): Sys<never> {
  yield* tool.say(`${prefix}${text}\n${HINT}`);
  throw new ToolExit(2);
}

/** Returns one rule for each combination of the listed source and destination addresses. */
export function* parseRule(tool: Context, args: readonly string[]): Sys<string[]> {
  const words = args.flatMap((word) => (word === '--syn' ? SYN : word));
  const values = new Map<string, string>();
  const negated = new Set<string>();
  const modules = new Set<string>();
  while (words.length > 0) {
    const isNegated = words[0] === '!' && words.shift();
    const word = words.shift() ?? '!';
    if (!word.startsWith('-')) yield* usageError(tool, `Bad argument \`${word}'`, '');
    let name = ALIASES[word] ?? word;
    if (modules.has('multiport') && /^--[sd]port$/.test(name)) name += 's';
    if (
      ![...BASIC, '-m', '-j'].includes(name) &&
      !EXTENSIONS[values.get('-j') ?? '']?.includes(name)
    )
      modules.add(yield* moduleOf(tool, name, [...modules, values.get('-p') ?? '']));
    if (words.length === 0) yield* usageError(tool, `option "${word}" requires an argument`);
    if (values.has(name)) yield* usageError(tool, `multiple ${word} options not allowed`);
    const value = yield* parseValue(tool, name, words.splice(0, name === SYN[0] ? 2 : 1).join(' '));
    if (name === '-m') modules.add(value);
    else values.set(name, value);
    if (isNegated) negated.add(name);
  }
  const target = values.get('-j') ?? '';
  if (target === 'REJECT' && !values.has('--reject-with'))
    values.set('--reject-with', 'icmp-port-unreachable');
  if (modules.has('limit') && !values.has('--limit')) values.set('--limit', '3/hour');
  if (negated.has('--limit')) yield* usageError(tool, 'limit does not support invert');
  // iptables doesn't print these defaults.
  if (values.get('--limit-burst') === '5') values.delete('--limit-burst');
  if (values.get('--log-level') === '4') values.delete('--log-level');
  const print = (name: string, value = values.get(name)) => {
    if (negated.has(name)) return [`! ${name} ${value!}`];
    return !value || value === (name === '-p' ? 'all' : '0.0.0.0/0') ? [] : [`${name} ${value}`];
  };
  const printAll = (names: readonly string[] = []) => names.flatMap((name) => print(name));
  const rest = [
    ...printAll(BASIC.slice(2)),
    ...[...modules].flatMap((name) => [`-m ${name}`, ...printAll(EXTENSIONS[name])]),
    ...print('-j'),
    ...printAll(EXTENSIONS[target]),
  ];
  const each = (name: string) =>
    (values.get(name) ?? '').split(',').map((value) => print(name, value));
  return each('-s').flatMap((src) => each('-d').map((dst) => [...src, ...dst, ...rest].join(' ')));
}

function* moduleOf(tool: Context, option: string, loaded: readonly string[]): Sys<string> {
  const found = loaded.find((name) => EXTENSIONS[name]?.includes(option));
  if (found) return found;
  if (/^(-[fgc]|--(goto|fragment|ports|ct.*))$/.test(option) && option !== '--ctstate')
    yield* tool.notSimulated(option);
  return yield* usageError(tool, `unknown option "${option}"`);
}

function* parseValue(tool: Context, name: string, value: string): Sys<string> {
  if (/ports?$/.test(name)) {
    const ports = name.endsWith('s') ? /[^,:]+/g : /[^:]+/g;
    const bad = (value.match(ports) ?? ['']).find((port) => portOf(port) === undefined);
    if (bad !== undefined) yield* usageError(tool, `invalid port/service \`${bad}' specified`);
    return value
      .replace(ports, (port) => String(portOf(port)))
      .replace(/^:/, '0:')
      .replace(/:$/, ':65535');
  }
  switch (name) {
    case '-s':
    case '-d':
    case '--ctorigdst': {
      const subnets: string[] = [];
      for (const each of value.split(',')) subnets.push(yield* parseSubnet(tool, each));
      return subnets.join();
    }
    case '-p': {
      const found = Object.entries(PROTOCOLS).find((entry) => entry.includes(value.toLowerCase()));
      if (!found && !/^\d+$/.test(value))
        yield* usageError(tool, `unknown protocol "${value}" specified`);
      return found?.[0] ?? value;
    }
    case '--state':
    case '--ctstate': {
      const states = value.toUpperCase().split(',');
      if (states.some((state) => !STATES.includes(state)))
        yield* usageError(tool, `Bad ${name.slice(2)} "${value}"`);
      return STATES.filter((state) => states.includes(state)).join();
    }
    case '--reject-with':
      return REJECT_TYPES.test(value)
        ? value
        : yield* usageError(tool, `unknown reject type "${value}"`);
    case '--limit':
      return rateOf(value) ?? (yield* usageError(tool, `bad rate "${value}"'`));
    case '--limit-burst':
      if (/^[1-9]\d{0,3}$|^10000$/.test(value)) return value;
      return yield* usageError(
        tool,
        'limit: bad value for option "--limit-burst", or out of range (0-10000).',
      );
    case '--log-level': {
      const level = LOG_LEVELS.findIndex((each, i) => value === `${i}` || each.startsWith(value));
      return level < 0 ? yield* usageError(tool, `log level "${value}" unknown\n`) : `${level}`;
    }
    case '--comment':
    case '--log-prefix':
      return /^[\w-]+$/.test(value) ? value : JSON.stringify(value);
    default:
      if (!isSimulated(name, value)) yield* tool.notSimulated(`${name} ${value}`);
      return (name === '--icmp-type' && ICMP_TYPES[value]) || value;
  }
}

/** A rate such as "60/minute", in the smallest unit that gives a whole number: "1/sec". */
function rateOf(text: string): string | undefined {
  const [, count, given = 's'] = /^([1-9]\d{0,8})(?:\/([a-z]+))?$/.exec(text.toLowerCase()) ?? [];
  const unit = ['second', 'minute', 'hour', 'day'].findIndex((name) => name.startsWith(given));
  const seconds = Object.values(RATE_UNITS)[unit];
  if (!count || !seconds) return undefined;
  const rates = Object.entries(RATE_UNITS).map(
    ([name, length]) => [(Number(count) * length) / seconds, name] as const,
  );
  return rates.find(([rate]) => Number.isInteger(rate))!.join('/');
}

function isSimulated(name: string, value: string): boolean {
  if (name === '-m') return value in EXTENSIONS;
  if (name === '-j') return !/^(TCPMSS|NFLOG|NFQUEUE|MARK|CONNMARK)$/.test(value);
  if (name === '--icmp-type') return value in ICMP_TYPES || /^[\d/]+$/.test(value);
  if (name === '--ctdir') return value === 'ORIGINAL' || value === 'REPLY';
  if (name.endsWith('-range'))
    return value.split('-').every((each) => parseAddress(each) !== undefined);
  return name === SYN[0] ? value === SYN.slice(1).join(' ') : /^\S+$/.test(value);
}

function* parseSubnet(tool: Context, text: string): Sys<string> {
  const [host = '', mask = '32'] = text.split('/');
  const bits = parseAddress(mask)?.toString(2).replace(/0+$/, '').length ?? Number(mask);
  if (!/^[\d.]+$/.test(mask) || !Number.isInteger(bits) || bits > 32)
    yield* usageError(tool, `invalid mask \`${mask}' specified`);
  if (bits === 0) return '0.0.0.0/0';
  const found = yield* sys.attempt(sys.resolve(host, 'A'));
  const address = found instanceof SysError ? undefined : parseAddress(found.addresses[0] ?? '');
  if (address === undefined) return yield* usageError(tool, `host/network \`${host}' not found`);
  return formatPrefix(prefixOf(address, bits));
}
