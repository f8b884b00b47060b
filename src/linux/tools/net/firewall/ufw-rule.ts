/** A ufw rule: its syntax, its row in `ufw status`, and the iptables rules that it stands for. */
import { parseAddress, subnetOf } from '../../../kernel/index.ts';
import { portOf, serviceNamed } from '../services.ts';
import { PROTOCOLS } from './rule.ts';

/** One side of a rule. Empty fields match anything. */
interface Side {
  address: string;
  port: string;
  device: string;
}

export interface UfwRule {
  action: string;
  chain: 'input' | 'output' | 'forward';
  protocol: string;
  readonly from: Side;
  readonly to: Side;
  comment: string;
  /** "log" for new connections, or "log-all" for all packets. */
  log?: string | undefined;
  /** The command that added the rule. */
  readonly command: string;
  /**
   * True for the IPv6 copy of a rule. Such a copy is listed but has no effect, because nodes have no IPv6 address
   * on the LAN.
   */
  readonly isV6: boolean;
}

/** The only ufw application profile that is simulated, as in `ufw allow OpenSSH`. */
export const OPENSSH = 'OpenSSH';

/** Parses "[route] ACTION ...". Returns ufw's error message if the rule is invalid. */
export function parseUfwRule(args: readonly string[]): UfwRule | string {
  const words = [...args];
  const isRouted = words[0] === 'route' && words.shift();
  const side = (): Side => ({ address: '', port: '', device: '' });
  const rule: UfwRule = {
    action: words.shift() ?? '',
    chain: isRouted ? 'forward' : 'input',
    protocol: '',
    from: side(),
    to: side(),
    comment: '',
    command: args.join(' '),
    isV6: false,
  };
  if (!/^(allow|deny|reject|limit)$/.test(rule.action) || words.length === 0)
    return 'Invalid syntax';
  if (words.at(-2) === 'comment') rule.comment = words.splice(-2)[1]!;
  while (/^(in|out)$/.test(words[0] ?? '')) {
    const isOut = words.shift() === 'out';
    if (isOut && !isRouted) rule.chain = 'output';
    if (words[0] === 'on') (isOut ? rule.to : rule.from).device = words.splice(0, 2)[1] ?? '';
  }
  if (/^log(-all)?$/.test(words[0] ?? '') && words.length > 1) rule.log = words.shift();
  const misplaced = words.find((word) => /^log(-all)?$/.test(word));
  if (misplaced) return `Option '${misplaced}' not allowed here`;
  if (words.length === 1) {
    const [port = '', protocol = 'any'] = words.pop()!.split('/');
    words.push('proto', protocol, 'to', 'any', 'port', port);
  }
  return parseClauses(rule, words) ?? checkProtocol(rule) ?? rule;
}

function parseClauses(rule: UfwRule, words: string[]): string | undefined {
  let side: Side | undefined;
  while (words.length > 0) {
    const [key = '', value] = words.splice(0, 2);
    if (value === undefined) return 'Wrong number of arguments';
    if (key === 'proto') rule.protocol = value === 'any' ? '' : value;
    else if (key === 'from' || key === 'to') {
      side = rule[key];
      const address =
        value === 'any' || parseAddress(value) !== undefined ? value : subnetOf(value);
      if (!address) return `Bad ${key === 'to' ? 'destination' : 'source'} address`;
      side.address = address.replace(/^any$|^0.0.0.0\/0$|\/32$/, '');
    } else if (key !== 'port' && key !== 'app') return `Invalid token '${key}'`;
    else if (!side) return `Need 'from' or 'to' with '${key}'`;
    else if (/^\d/.test(value)) {
      if (!value.split(/[,:]/).every(portOf)) return 'Bad port';
      side.port = value;
    } else {
      side.port = value.toLowerCase() === 'openssh' ? OPENSSH : String(portOf(value) ?? '');
      if (!side.port) return `Could not find a profile matching '${value}'`;
      rule.protocol ||= serviceNamed(value)?.protocol ?? 'tcp';
    }
  }
  return undefined;
}

function checkProtocol({ protocol, from, to }: UfwRule): string | undefined {
  const ports = from.port + to.port;
  if (!protocol)
    return /[,:]/.test(ports) ? "Must specify 'tcp' or 'udp' with multiple ports" : undefined;
  if (!(protocol in PROTOCOLS) || /all|icmp|sctp/.test(protocol))
    return `Unsupported protocol '${protocol}'`;
  return ports && !/tcp|udp/.test(protocol)
    ? `Invalid port with protocol '${protocol}'`
    : undefined;
}

export function matchesSameTraffic(a: UfwRule, b: UfwRule): boolean {
  const key = ({ chain, protocol, from, to, isV6 }: UfwRule) =>
    JSON.stringify([chain, protocol, from, to, isV6]);
  return key(a) === key(b);
}

export function targetOf(action: string): string {
  if (action === 'reject') return '-j REJECT --reject-with icmp-port-unreachable';
  return action === 'deny' ? '-j DROP' : '-j ACCEPT';
}

/** The end of a rule that logs with this label, such as BLOCK. */
export function logTarget(label: string, isLimited = true): string {
  const limit = isLimited ? '-m limit --limit 3/min --limit-burst 10 ' : '';
  return `${limit}-j LOG --log-prefix "[UFW ${label}] "`;
}

export const ONLY_NEW = '-m conntrack --ctstate NEW ';

export function iptablesLines(rule: UfwRule, isLogging: boolean): string[] {
  const { chain, protocol, from, to, action, log } = rule;
  const option = (name: string, value: string) => value && ` ${name} ${value}`;
  const subnet = ({ address }: Side) => address.replace(/^[^/]+$/, '$&/32');
  const basic =
    option('-s', subnet(from)) +
    option('-d', subnet(to)) +
    option('-i', from.device) +
    option('-o', to.device);
  return (!protocol && (from.port || to.port) ? ['tcp', 'udp'] : [protocol]).flatMap((each) => {
    const ports = (name: string, { port }: Side) =>
      option(
        /[,:]/.test(port) ? `-m multiport ${name}s` : `-m ${each} ${name}`,
        port.replace(OPENSSH, '22'),
      );
    const match = `${basic}${option('-p', each)}${ports('--sport', from)}${ports('--dport', to)}`;
    const line = `-A ufw-user-${chain}${match} ${targetOf(action)}`;
    if (!log || !isLogging) return line;
    const logging = `ufw-user-logging-${chain}`;
    const label = { allow: 'ALLOW', limit: 'LIMIT' }[action] ?? 'BLOCK';
    return [
      `-A ${logging}${match} ${log === 'log' ? ONLY_NEW : ''}${logTarget(label)}`,
      `-A ${logging}${match} -j RETURN`,
      `-A ufw-user-${chain}${match} -j ${logging}`,
      line,
    ];
  });
}

/** `format` is "", "verbose" or "numbered". */
export function statusRow(
  { action, chain, protocol, from, to, comment, log, isV6 }: UfwRule,
  format: string,
): string {
  const column = (side: Side, other: Side) => {
    const { address, port } = side;
    const showsProtocol = port ? port !== OPENSSH : !other.port && (address || !other.address);
    const { device } = chain === 'forward' ? side : other;
    const place = `${address} ${port}`.trim() || 'Anywhere';
    return `${place}${protocol && showsProtocol ? `/${protocol}` : ''}${isV6 ? ' (v6)' : ''}${device && ` on ${device}`}`.padEnd(
      26,
    );
  };
  const direction = { input: format && 'IN', output: 'OUT', forward: 'FWD' }[chain];
  const attributes = [log, format === 'numbered' && chain === 'output' && 'out']
    .filter(Boolean)
    .join(', ');
  const note = `${attributes && ` (${attributes})`}${comment && ` # ${comment}`}`;
  return `${column(to, from)} ${`${action.toUpperCase()} ${direction}`.padEnd(12)}${column(from, to)}${note}\n`;
}
