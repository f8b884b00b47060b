/** The output of `iptables -L` and `iptables -S`. */
import { wordTable } from '../../../../lib/base/index.ts';
import {
  optionValue,
  type FilterChain,
  type FilterRule,
  type RuleOption,
} from '../../../kernel/index.ts';
import { SERVICES } from '../services.ts';
import { ICMP_TYPES, PROTOCOLS } from './rule.ts';

/** The flags n (numeric), v (verbose), x (exact) and # (line numbers). */
type Flags = ReadonlySet<string>;

/** The labels of the options that aren't listed under their own names. */
const LABELS: Readonly<Record<string, string>> = wordTable({
  '--dst-type': 'ADDRTYPE match dst-type ',
  '--src-type': 'ADDRTYPE match src-type ',
  '--to-destination': 'to:',
  '--to-source': 'to:',
  '--to-ports': 'redir ports ',
  '--src-range': 'source IP range ',
  '--dst-range': 'destination IP range ',
  '--log-prefix': 'prefix ',
});

export function ruleLines(chains: readonly FilterChain[], withCounters = false): string[] {
  return chains.flatMap(({ name, rules }) =>
    rules.map(({ text, packets, bytes }) =>
      `${withCounters ? `[${packets}:${bytes}] ` : ''}-A ${name} ${text}`.trim(),
    ),
  );
}

export function references(chains: readonly FilterChain[], name: string): number {
  return chains
    .flatMap(({ rules }) => rules)
    .filter(({ options }) => optionValue(options, '-j') === name).length;
}

export function listChain(chain: FilterChain, all: readonly FilterChain[], flags: Flags): string {
  const { name, policy, packets, bytes } = chain;
  const counts = flags.has('v')
    ? ` ${amount(packets, flags)} packets, ${amount(bytes, flags)} bytes`
    : '';
  const about = policy ? `policy ${policy}${counts}` : `${references(all, name)} references`;
  const counters = flags.has('x') ? '    pkts      bytes' : ' pkts bytes';
  const columns = flags.has('v')
    ? `${counters} target     prot opt in     out    `
    : 'target     prot opt';
  const lines = [
    `${columns} source               destination         `,
    ...chain.rules.map((rule) => listRule(rule, flags)),
  ];
  const numbered = lines.map((line, i) =>
    flags.has('#') ? `${String(i || 'num').padEnd(4)} ${line}` : line,
  );
  return `Chain ${name} (${about})\n${numbered.join('\n')}\n`;
}

function amount(count: number, flags: Flags): string {
  if (flags.has('x') || count <= 99_999) return String(count);
  return count < 9_999_500 ? `${Math.round(count / 1e3)}K` : `${Math.round(count / 1e6)}M`;
}

function listRule({ options, packets, bytes }: FilterRule, flags: Flags): string {
  const isNumeric = flags.has('n');
  const sign = (name: string, otherwise = '') =>
    options.some((each) => each.name === name && each.isNegated) ? '!' : otherwise;
  const address = (name: string) =>
    sign(name, ' ') +
    (
      optionValue(options, name)?.replace(/\/32$/, '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere')
    ).padEnd(20);
  const device = (name: string) =>
    (sign(name) + (optionValue(options, name) ?? (isNumeric ? '*' : 'any'))).padEnd(6);
  const protocol = optionValue(options, '-p') ?? 'all';
  const counters = [packets, bytes].map(
    (count) => `${amount(count, flags).padStart(flags.has('x') ? 8 : 5)} `,
  );
  return [
    ...(flags.has('v') ? counters : []),
    `${(optionValue(options, '-j') ?? '').padEnd(9)} ${sign('-p', ' ')}`,
    `${((isNumeric && PROTOCOLS[protocol]) || protocol).padEnd(4)} -- `,
    flags.has('v') ? ` ${device('-i')} ${device('-o')} ` : '',
    address('-s'),
    address('-d'),
    ...options
      .map((option) => describe(option, options, isNumeric))
      .map((text) => text && ` ${text}`),
  ].join('');
}

function describe(
  { name, value, isNegated }: RuleOption,
  all: readonly RuleOption[],
  isNumeric: boolean,
): string {
  const not = isNegated ? '!' : '';
  const ports = isNumeric ? value : value.replace(/\d+/g, (port) => SERVICES[port] ?? port);
  switch (name) {
    case '-m':
      return /^(tcp|udp|multiport)$/.test(value) ? value : '';
    case '-j':
      return value === 'LOG' ? `LOG flags 0 level ${optionValue(all, '--log-level') ?? 4}` : '';
    case '--limit':
      return `limit: avg ${value} burst ${optionValue(all, '--limit-burst') ?? 5}`;
    case '--limit-burst':
    case '--log-level':
      return '';
    case '--sport':
    case '--dport':
      return `${name[2]!}pt${value.includes(':') ? 's' : ''}:${not}${ports}`;
    case '--sports':
    case '--dports':
      return `${name.slice(2)} ${not}${ports}`;
    case '--tcp-flags':
      return `flags:${not}${isNumeric ? '0x17/0x02' : `${value}/SYN`}`;
    case '--set-xmark':
      return `MARK set ${value.split('/')[0]!}`;
    case '--comment':
      return `/* ${value.replace(/^"|"$/g, '')} */`;
    case '--icmp-type':
      if (isNumeric) return `icmp${not}type ${value}`;
      return `icmp ${not}${Object.keys(ICMP_TYPES).find((type) => ICMP_TYPES[type] === value) ?? value}`;
    default:
      return name.startsWith('--')
        ? `${not && '! '}${LABELS[name] ?? `${name.slice(2)} `}${value}`
        : '';
  }
}
