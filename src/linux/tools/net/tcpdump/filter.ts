/**
 * tcpdump's filter expressions (pcap-filter(7)): protocols, hosts, networks, ports and TCP flags. Like the real
 * filter, it looks only at the outer packet of a tunnel.
 */
import { wordTable } from '../../../../lib/base/index.ts';
import {
  cidrHas,
  parseAddress,
  parseAddress6,
  subnetOf,
  sys,
  SysError,
} from '../../../kernel/index.ts';
import type { Frame, Sys } from '../../../kernel/index.ts';
import type { Context } from '../../tool.ts';
import { PROTOCOLS } from '../firewall/rule.ts';
import { portOf } from '../services.ts';

export type Filter = (frame: Frame) => boolean;

/** The words before a value. A value without any takes those of the previous one, as in `port 80 or 443`. */
interface Qualifiers {
  readonly protocol: string | undefined;
  readonly direction: string;
  readonly type: string;
}

const TOKENS_MAX = 500;
const TOKEN = /&&|\|\||[!=]=|[()!&|=]|[^\s()!&|=]+/g;
const SYNONYMS: Readonly<Record<string, string>> = wordTable({
  '&&': 'and',
  '||': 'or',
  '!': 'not',
  '=': '==',
});
const PROTOCOL = /^(ip|ip6|tcp|udp|icmp|icmp6|esp|arp)$/;
const TYPE = /^(host|net|port|portrange|proto)$/;
const KEYWORD = /^(and|or|not|src|dst|[()&|]|[!=]=)$/;
const UNSIMULATED =
  /^(ether|vlan|mpls|geneve|less|greater|len|gateway|mask|broadcast|multicast|inbound|outbound|rarp|sctp|igmp|ah|vrrp|stp)$|\[/;
const TCP_FLAGS: Readonly<Record<string, number>> = wordTable({
  'tcp-fin': 1,
  'tcp-syn': 2,
  'tcp-rst': 4,
  'tcp-push': 8,
  'tcp-ack': 16,
  'tcp-urg': 32,
});
const FLAGS_OF: Readonly<Record<string, number>> = { syn: 2, 'syn-ack': 18, reset: 20, push: 24 };

function protocolOf({ kind }: Frame): string {
  if (kind in FLAGS_OF) return 'tcp';
  if (kind === 'esp') return kind;
  return kind === 'udp' || kind === 'vxlan' ? 'udp' : 'icmp';
}

function hasProtocol(name: string, frame: Frame): boolean {
  const version = frame.dst.includes(':') ? '6' : '';
  const protocol = protocolOf(frame);
  return name === `ip${version}` || name === (protocol === 'icmp' ? `icmp${version}` : protocol);
}

export function* parseFilter(tool: Context, text: string): Sys<Filter> {
  const tokens = (text.match(TOKEN) ?? []).map((token) => SYNONYMS[token] ?? token);
  if (tokens.length === 0) return () => true;
  if (tokens.length > TOKENS_MAX) yield* tool.notSimulated('filters of more than 500 words');
  const parser = new FilterParser(tool, tokens);
  const filter = yield* parser.expression();
  return tokens.length > 0 ? yield* parser.syntaxError() : filter;
}

class FilterParser {
  private readonly tool: Context;
  private readonly tokens: string[];
  private previous: Qualifiers | undefined;

  constructor(tool: Context, tokens: string[]) {
    this.tool = tool;
    this.tokens = tokens;
  }

  /** `and` and `or` have the same precedence, and associate to the left. */
  *expression(): Sys<Filter> {
    let filter = yield* this.term();
    for (let operator; (operator = this.take(/^(and|or)$/));) {
      const left = filter;
      const right = yield* this.term();
      filter =
        operator === 'and'
          ? (frame) => left(frame) && right(frame)
          : (frame) => left(frame) || right(frame);
    }
    return filter;
  }

  *syntaxError(): Sys<never> {
    const [token = ''] = this.tokens;
    if (UNSIMULATED.test(token)) yield* this.tool.notSimulated(`filters with ${token}`);
    return yield* this.tool.fail("can't parse filter expression: syntax error");
  }

  private take(pattern: RegExp): string | undefined {
    return pattern.test(this.tokens[0] ?? '') ? this.tokens.shift() : undefined;
  }

  private *term(): Sys<Filter> {
    if (this.take(/^not$/)) {
      const filter = yield* this.term();
      return (frame) => !filter(frame);
    }
    if (this.take(/^\($/)) {
      const filter = yield* this.expression();
      return this.take(/^\)$/) ? filter : yield* this.syntaxError();
    }
    if (this.take(/^tcp\[(tcpflags|13)]$/)) return yield* this.flagsTest();
    const protocol = this.take(PROTOCOL);
    const direction = /^(src (or|and) dst|dst (or|and) src)$/.test(
      this.tokens.slice(0, 3).join(' '),
    )
      ? this.tokens.splice(0, 3)[1]
      : this.take(/^(src|dst)$/);
    const type = this.take(TYPE);
    if (!direction && !type) {
      if (!protocol) return yield* this.primitive();
      this.previous = undefined;
      return (frame) => hasProtocol(protocol, frame);
    }
    this.previous = { protocol, direction: direction ?? 'or', type: type ?? 'host' };
    return yield* /^(not|\()$/.test(this.tokens[0] ?? '') ? this.term() : this.primitive();
  }

  private *primitive(): Sys<Filter> {
    const [value] = this.tokens;
    const isReserved = [KEYWORD, TYPE, UNSIMULATED].some((words) => words.test(value ?? ''));
    if (!this.previous || !value || isReserved) return yield* this.syntaxError();
    this.tokens.shift();
    const { protocol, direction, type } = this.previous;
    const isPort = type.startsWith('port');
    if (isPort && protocol && !/^(tcp|udp)$/.test(protocol))
      yield* this.tool.fail(`illegal qualifier of '${type}'`);
    if (!isPort && protocol && !/^(ip6?|arp)$/.test(protocol))
      yield* this.tool.fail(`'${protocol}' modifier applied to host`);
    const isOwn: Filter = (frame) => !protocol || hasProtocol(protocol, frame);
    if (type === 'proto') {
      const name = value.replace(/^\\/, '');
      if (!(name in PROTOCOLS) && !/^\d+$/.test(name))
        yield* this.tool.fail(`unknown ip proto '${name}'`);
      const number = PROTOCOLS[name] ?? name;
      return (frame) => isOwn(frame) && PROTOCOLS[protocolOf(frame)] === number;
    }
    const test = yield* isPort ? this.ports(type, value) : this.addresses(type, value);
    return (frame) => {
      if (!isOwn(frame) || (isPort && !/tcp|udp/.test(protocolOf(frame)))) return false;
      const src = test(frame.src, frame.srcPort);
      const dst = test(frame.dst, frame.dstPort);
      if (direction === 'src' || direction === 'dst') return direction === 'src' ? src : dst;
      return direction === 'and' ? src && dst : src || dst;
    };
  }

  private *ports(type: string, value: string): Sys<(address: string, port: number) => boolean> {
    const ports: number[] = [];
    for (const word of type === 'port' ? [value] : value.split('-')) {
      const error = /^\d+$/.test(word)
        ? `illegal port number ${word} > 65535`
        : `unknown port ${type === 'port' ? '' : 'in range '}'${value}'`;
      ports.push(portOf(word) ?? (yield* this.tool.fail(error)));
    }
    const [low = 0, high = low] = ports.sort((a, b) => a - b);
    return (_, port) => port >= low && port <= high;
  }

  private *addresses(type: string, value: string): Sys<(address: string) => boolean> {
    const { tool } = this;
    const [host = '', bits] = value.split('/');
    if (bits !== undefined && type !== 'net') yield* tool.fail('Mask syntax for networks only');
    if (parseAddress6(host) !== undefined)
      return (address) => cidrHas(`${host}/${bits ?? 128}`, address);
    if (/^[\d.]+$/.test(host)) {
      // Missing bytes match anything, so `net 10.0` is 10.0.0.0/16.
      const parts = host.split('.');
      const full = [...parts, '0', '0', '0'].slice(0, Math.max(4, parts.length)).join('.');
      if (parseAddress(full) === undefined) yield* tool.fail(`invalid IPv4 address '${host}'`);
      const cidr = `${full}/${bits ?? 8 * parts.length}`;
      const subnet = subnetOf(cidr) ?? (yield* tool.fail('mask length must be <= 32'));
      if (subnet !== cidr) yield* tool.fail(`non-network bits set in "${value}"`);
      return (address) => cidrHas(cidr, address);
    }
    if (type === 'net') yield* tool.fail(`unknown network '${value}'`);
    const found = yield* sys.attempt(sys.resolve(host));
    if (found instanceof SysError) return yield* tool.fail(`unknown host '${host}'`);
    return (address) => found.addresses.includes(address);
  }

  /** The rest of `tcp[tcpflags] [& FLAGS] ==|!= FLAGS`. */
  private *flagsTest(): Sys<Filter> {
    const mask = this.take(/^&$/) ? yield* this.flags() : 0xff;
    const operator = this.take(/^[!=]=$/) ?? (yield* this.tool.notSimulated('this test of flags'));
    const wanted = yield* this.flags();
    return ({ kind }) =>
      kind in FLAGS_OF && ((FLAGS_OF[kind]! & mask) === wanted) === (operator === '==');
  }

  private *flags(): Sys<number> {
    const isGrouped = this.take(/^\($/);
    let flags = 0;
    do {
      const word = this.tokens[0] ?? '';
      if (!(word in TCP_FLAGS) && !/^(\d+|0x[\da-f]+)$/.test(word)) yield* this.syntaxError();
      flags |= TCP_FLAGS[word] ?? Number(word);
      this.tokens.shift();
    } while (this.take(/^\|$/));
    return !isGrouped || this.take(/^\)$/) ? flags : yield* this.syntaxError();
  }
}
