/** iptables rules in the canonical form that `iptables -S` prints, and their matching against packets. */
import { cidrHas, parseAddress } from './addresses.ts';

/** The properties of a packet that a rule can match. */
export interface Header {
  readonly protocol: 'tcp' | 'udp' | 'icmp' | 'esp';
  readonly src: string;
  readonly srcPort: number;
  readonly dst: string;
  readonly dstPort: number;
  /** The names of the input and output interfaces. */
  readonly in?: string | undefined;
  readonly out?: string | undefined;
  /** `NEW` for a connection's first packet, and otherwise the direction of the packet. */
  readonly state: 'NEW' | 'ORIGINAL' | 'REPLY';
  /** The connection's destination before DNAT, if DNAT changed it. */
  readonly original?: { readonly address: string; readonly port: number } | undefined;
  readonly bytes: number;
  readonly echo?: { readonly id: number; readonly seq: number } | undefined;
}

export interface RuleOption {
  readonly name: string;
  readonly value: string;
  readonly isNegated: boolean;
}

export function ruleOptions(text: string): RuleOption[] {
  const options = text.matchAll(/(! )?(-\S+) ("(?:\\.|[^"\\])*"|\S+)/g);
  return [...options].map(([, not, name = '', value = '']) => ({ name, value, isNegated: !!not }));
}

export function optionValue(options: readonly RuleOption[], name: string): string | undefined {
  return options.find((option) => option.name === name)?.value;
}

export function matchesRule(options: readonly RuleOption[], header: Header): boolean {
  return options.every((option) => matches(option, header) !== option.isNegated);
}

function matches({ name, value }: RuleOption, header: Header): boolean {
  const { state, original } = header;
  const isReply = state === 'REPLY';
  switch (name) {
    case '-p':
      return value === header.protocol;
    case '-s':
    case '--src-range':
      return hasAddress(value, header.src);
    case '-d':
    case '--dst-range':
      return hasAddress(value, header.dst);
    case '-i':
      return isInterface(value, header.in);
    case '-o':
      return isInterface(value, header.out);
    case '--sport':
    case '--sports':
      return hasPort(value, header.srcPort);
    case '--dport':
    case '--dports':
      return hasPort(value, header.dstPort);
    case '--state':
    case '--ctstate':
      if (original && value.includes('DNAT')) return true;
      return value.includes(state === 'NEW' ? 'NEW' : 'ESTABLISHED');
    case '--ctorigdst':
      return hasAddress(value, original?.address ?? (isReply ? header.src : header.dst));
    case '--ctorigdstport':
      return hasPort(value, original?.port ?? (isReply ? header.srcPort : header.dstPort));
    case '--ctdir':
      return isReply === (value === 'REPLY');
    case '--tcp-flags':
      // The simulated iptables accepts only the TCP flags of `--syn`, which match a connection's first packet.
      return state === 'NEW';
    case '--icmp-type':
      return value === 'any' || value === (isReply ? '0' : '8');
    default:
      // Module names, comments and the target aren't conditions. The table applies `--limit`, which has state.
      return true;
  }
}

function hasAddress(range: string, address: string): boolean {
  if (range.includes('/')) return cidrHas(range, address);
  const [low = 0, high = low] = range.split('-').map(parseAddress);
  const value = parseAddress(address) ?? -1;
  return value >= low && value <= high;
}

function hasPort(list: string, port: number): boolean {
  return list.split(',').some((range) => {
    const [low = 0, high = low] = range.split(':').map(Number);
    return port >= low && port <= high;
  });
}

function isInterface(pattern: string, name = ''): boolean {
  return pattern.endsWith('+') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;
}
