/** ping, hostname, and the list of all tools that inspect a network namespace. */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { routeFor, runIp } from './ip.ts';
import { FIREWALL_TOOLS } from './firewall/iptables.ts';
import { ipvsadm } from './ipvsadm.ts';
import { lookup, NAME_TOOLS } from './name-tools.ts';
import { NET_TOOLS } from './net-tools.ts';
import { PROBE_TOOLS } from './probe-tools.ts';
import { SOCKET_TOOLS } from './sockets.ts';
import { tcpdump } from './tcpdump/tcpdump.ts';
import { type Context, type Tool } from '../tool.ts';
import { largest } from '../../shell/index.ts';

interface PingState {
  /** Number of ICMP errors received instead of replies. */
  errors: number;
  /** Time the last packet was sent. */
  lastUs: number;
  sent: number;
  received: number;
  times: number[];
}

/** Square root by Newton's method, so the result is the same on every platform. */
function root(value: number): number {
  if (value <= 0) return 0;
  let x = value;
  for (let i = 0; i < 60; i++) x = (x + value / x) / 2;
  return x;
}

function pingSummary(tool: Context, host: string, state: PingState, totalUs: number): string {
  const { sent, received, times } = state;
  const loss = sent === 0 ? 0 : Math.round(((sent - received) / sent) * 100);
  const ms = (us: number) => (us / 1000).toFixed(3);
  const min = Math.min(...times);
  const max = largest(times);
  const mean = times.reduce((a, b) => a + b, 0) / Math.max(1, times.length);
  if (tool.busybox) {
    const line =
      received > 0 ? `round-trip min/avg/max = ${ms(min)}/${ms(mean)}/${ms(max)} ms\n` : '';
    return `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} packets received, ${loss}% packet loss\n${line}`;
  }
  const deviation = root(
    times.reduce((a, t) => a + (t - mean) * (t - mean), 0) / Math.max(1, times.length),
  );
  const line =
    received > 0
      ? `rtt min/avg/max/mdev = ${ms(min)}/${ms(mean)}/${ms(max)}/${ms(deviation)} ms\n`
      : '';
  const pipe = received > 0 ? '' : '\n';
  return `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} received, ${state.errors > 0 ? `+${state.errors} errors, ` : ''}${loss}% packet loss, time ${Math.floor(totalUs / 1000)}ms\n${line}${pipe}`;
}

/** Returns the host's first address in the requested family. */
function* pingTarget(host: string, flags: ReadonlySet<string>): Sys<string> {
  const { addresses } = yield* sys.resolve(
    host,
    flags.has('6') && !host.includes(':') ? 'AAAA' : 'host',
  );
  const wanted = addresses.find((one) => !flags.has(one.includes(':') ? '4' : '6'));
  if (wanted === undefined) throw new SysError('ENOTFOUND');
  return wanted;
}

function* checkNumbers(tool: Context, values: ReadonlyMap<string, string>): Sys<void> {
  const strategy = values.get('M') ?? 'want';
  if (!/^(do|dont|want)$/.test(strategy)) yield* tool.fail(`invalid -M argument: ${strategy}`, 2);
  const wrong = ['c', 's', 'i', 'w', 'W'].find((name) => !(Number(values.get(name) ?? 0) >= 0));
  if (wrong !== undefined)
    yield* tool.fail(
      `${tool.busybox ? 'invalid number' : 'invalid argument:'} '${values.get(wrong)!}'`,
    );
}

function* runPing(tool: Context): Sys<number> {
  // iputils' ping has no long options.
  if (!tool.busybox && tool.args[0] === '--help') yield* tool.usage("invalid option -- '-'");
  const { flags, values, operands } = yield* tool.options({
    short: tool.busybox ? '46c:s:t:w:W:i:I:qnA' : '46c:s:t:w:W:i:I:qnaAbDfM:',
  });
  const host = operands[0];
  if (host === undefined) {
    if (tool.busybox) yield* tool.usage();
    yield* sys.write(2, 'ping: usage error: Destination address required\n');
    return 1;
  }
  yield* checkNumbers(tool, values);
  // If the node was cloned while ping was running (for example, for rewind), continue from ping's saved
  // state.
  const before = tool.start.resume as PingResume | undefined;
  let address = before?.address ?? host;
  if (!before && !/^\d+\.\d+\.\d+\.\d+$/.test(host)) {
    const found = yield* sys.attempt(pingTarget(host, flags));
    if (found instanceof SysError) {
      yield* sys.write(
        2,
        tool.busybox
          ? `ping: bad address '${host}'\n`
          : `ping: ${host}: ${errnoText(found.errno)}\n`,
      );
      return tool.busybox ? 1 : 2;
    }
    address = found;
  }
  if (!before && !tool.busybox && !(yield* isRouted(address)))
    return yield* tool.fail('connect: Network is unreachable', 2);
  const resumed = before;
  if (!resumed) yield* sys.sigaction('INT', 'catch');
  const count = values.has('c') ? Number(values.get('c')) : Infinity;
  const bytes = Number(values.get('s') ?? 56);
  const intervalUs = Number(values.get('i') ?? 1) * 1e6;
  const limit = values.has('w') ? Number(values.get('w')) * 1e6 : Infinity;
  const waitUs = Number(values.get('W') ?? 10) * 1e6;
  const size = tool.busybox ? `${bytes} data bytes` : `${bytes}(${bytes + 28}) bytes of data.`;
  if (!resumed)
    yield* sys.write(
      1,
      tool.busybox ? `PING ${host} (${address}): ${size}\n` : `PING ${host} (${address}) ${size}\n`,
    );
  const begin = resumed?.begin ?? (yield* sys.clock()).monotonicUs;
  const state: PingState = resumed
    ? { ...resumed.state, times: [...resumed.state.times] }
    : { errors: 0, lastUs: begin, sent: 0, received: 0, times: [] };
  const plan = {
    host,
    address,
    bytes,
    count,
    intervalUs,
    limit: begin + limit,
    waitUs,
    quiet: flags.has('q'),
    dontFragment: values.get('M') === 'do',
    begin,
  };
  const ended = yield* sys.attempt(pingLoop(tool, plan, state), 'EINTR', 'EPERM');
  if (ended instanceof SysError) {
    if (ended.errno === 'EPERM') return yield* refusePing(tool);
    yield* sys.sigpending();
  }
  yield* sys.write(1, pingSummary(tool, host, state, state.lastUs - begin));
  return state.received > 0 ? 0 : 1;
}

/** Prints the error for a process without CAP_NET_RAW. */
function* refusePing(tool: Context): Sys<number> {
  return yield* tool.fail(
    tool.busybox
      ? 'permission denied (are you root?)'
      : 'socktype: SOCK_RAW\nping: socket: Operation not permitted',
  );
}

/** The state that ping saves at a checkpoint, from which a cloned process resumes. */
interface PingResume {
  readonly address: string;
  readonly begin: number;
  readonly state: PingState;
}

interface PingPlan {
  readonly begin: number;
  readonly host: string;
  readonly address: string;
  readonly bytes: number;
  readonly count: number;
  readonly intervalUs: number;
  readonly limit: number;
  readonly waitUs: number;
  readonly quiet: boolean;
  readonly dontFragment: boolean;
}

function* keepPing(plan: PingPlan, state: PingState): Sys<void> {
  const { address, begin } = plan;
  yield* sys.checkpoint({
    address,
    begin,
    state: { ...state, times: [...state.times] },
  } satisfies PingResume);
}

function* isRouted(address: string): Sys<boolean> {
  const info = yield* sys.netinfo();
  const isOwn = info.interfaces.some((i) => i.addresses.some((a) => a.startsWith(`${address}/`)));
  return isOwn || /^127\.|:/.test(address) || routeFor(info, address) !== undefined;
}

/** Runs the ping loop, which a signal interrupts. */
function* pingLoop(tool: Context, plan: PingPlan, state: PingState): Sys<void> {
  while (state.sent < plan.count && (yield* sys.clock()).monotonicUs < plan.limit) {
    const at = (yield* sys.clock()).monotonicUs;
    state.sent++;
    state.lastUs = at;
    const waitUs = state.sent < plan.count ? Math.min(plan.waitUs, plan.intervalUs) : plan.waitUs;
    const seq = tool.busybox ? state.sent - 1 : state.sent;
    const ping = sys.ping(plan.address, plan.bytes, 64, waitUs, plan.dontFragment, seq);
    const reply = yield* sys.attemptExcept(ping, 'EINTR', 'EPERM');
    if (!(reply instanceof SysError) && reply.mtu) {
      state.errors++;
      const { from, mtu } = reply;
      if (from === '') yield* tool.say(`ping: local error: message too long, mtu=${mtu}\n`);
      else
        yield* sys.write(
          1,
          `From ${from} icmp_seq=${state.sent} Frag needed and DF set (mtu = ${mtu})\n`,
        );
    } else if (!(reply instanceof SysError)) {
      state.received++;
      state.times.push(reply.roundTripUs);
      if (!plan.quiet) yield* sys.write(1, replyText(tool, plan, state, reply));
    } else if (reply.errno === 'EHOSTUNREACH' && !tool.busybox) {
      state.errors++;
      const route = routeFor(yield* sys.netinfo(), plan.address);
      const text = `icmp_seq=${state.sent} Destination Host Unreachable`;
      yield* sys.write(1, `From ${route?.source ?? plan.address} ${text}\n`);
    } else if (reply.errno === 'ENETUNREACH' && !(yield* isRouted(plan.address))) {
      yield* tool.say('ping: sendto: Network is unreachable\n');
      return;
    } else if (reply.errno === 'ENETUNREACH') {
      // There is a route, but the address is unreachable beyond the gateway, so the ping times out.
      yield* sys.sleep(state.sent < plan.count ? 0 : plan.waitUs);
    }
    const left = at + plan.intervalUs - (yield* sys.clock()).monotonicUs;
    if (state.sent < plan.count && left > 0) yield* sys.sleep(left);
    if (state.sent % 16 === 0) yield* keepPing(plan, state);
  }
}

function replyText(
  tool: Context,
  plan: PingPlan,
  state: PingState,
  reply: { readonly from: string; readonly ttl: number; readonly roundTripUs: number },
): string {
  const { from, roundTripUs } = reply;
  const seq = tool.busybox ? `seq=${state.sent - 1}` : `icmp_seq=${state.sent}`;
  const name = tool.busybox || plan.host === from ? from : `${plan.host} (${from})`;
  const digits = tool.busybox || roundTripUs < 10_000 ? 3 : 1;
  const time = (roundTripUs / 1000).toFixed(digits);
  return `${plan.bytes + 8} bytes from ${name}: ${seq} ttl=${reply.ttl} time=${time} ms\n`;
}

/** Returns the first name on the /etc/hosts line that contains the hostname. */
function* fullName(nodename: string): Sys<string> {
  const found = yield* sys.attempt(sys.readText('/etc/hosts'));
  const text = found instanceof SysError ? '' : found;
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  return lines.find((words) => words.slice(1).includes(nodename))?.[1] ?? nodename;
}

function* runHostname(tool: Context): Sys<number> {
  if (!tool.busybox && /^(-h|--help)$/.test(tool.args[0] ?? '')) yield* tool.help(255);
  const { flags, operands } = yield* tool.options({
    short: tool.busybox ? 'fsidF:' : 'fsidIAF:y',
    long: { fqdn: 'f', short: 's', 'ip-address': 'i', 'all-ip-addresses': 'I' },
  });
  const { nodename } = yield* sys.uname();
  if (operands[0] !== undefined) {
    const failed = yield* sys.attempt(sys.sethostname(operands[0]));
    if (failed instanceof SysError)
      return yield* tool.fail(
        tool.busybox
          ? `sethostname: ${errnoText(failed.errno)}`
          : 'you must be root to change the host name',
      );
    return 0;
  }
  const asks = ['i', 'd', 'f'].some((flag) => flags.has(flag));
  if (tool.busybox && asks && !(yield* lookup(nodename))) {
    const found = yield* sys.attempt(sys.resolve(nodename));
    const isAsked = found instanceof SysError && found.errno === 'EAI_AGAIN';
    return yield* tool.fail(`${nodename}: ${isAsked ? 'Try again' : 'Unknown host'}`);
  }
  if (flags.has('I')) {
    const info = yield* sys.netinfo();
    const list = info.interfaces
      .filter((i) => i.kind !== 'loopback')
      .flatMap((i) => i.addresses.map((a) => a.split('/')[0]!));
    yield* tool.print(list.length === 0 ? '\n' : `${list.join(' ')} \n`);
  } else if (flags.has('i')) {
    const found = yield* lookup(nodename);
    if (!found) return yield* tool.fail('Name or service not known');
    // Models a BusyBox that is linked against glibc, whose `gethostbyname` returns only one address from
    // /etc/hosts.
    const shown = tool.busybox ? found.addresses.slice(0, 1) : found.addresses;
    yield* tool.print(`${shown.join(' ')}\n`);
  } else if (flags.has('s')) yield* tool.print(`${nodename.split('.')[0]!}\n`);
  else if (flags.has('d') || flags.has('f')) {
    const full = yield* fullName(nodename);
    yield* tool.print(`${flags.has('f') ? full : full.split('.').slice(1).join('.')}\n`);
  } else yield* tool.print(`${nodename}\n`);
  return 0;
}

export const NETWORK_TOOLS: readonly Tool[] = [
  ...SOCKET_TOOLS,
  ...NET_TOOLS,
  {
    name: 'ip',
    readsOwnWords: true,
    folder: 'sbin',
    fixedName: true,
    usage: 'ip [OPTIONS] address|route|link|tunnel|neigh|rule [ARGS]',
    run: runIp,
  },
  {
    name: 'ping',
    fixedName: true,
    usage: 'ping [OPTIONS] HOST',
    gnuUsage: '\nUsage\n  ping [options] <destination>',
    helpOnError: true,
    usageStatus: 2,
    run: runPing,
  },
  ...NAME_TOOLS,
  ...PROBE_TOOLS,
  {
    name: 'hostname',
    usage: 'hostname [-sidf] [HOSTNAME | -F FILE]',
    gnuUsage: `Usage: hostname [-b] {hostname|-F file}
       hostname [-a|-A|-d|-f|-i|-I|-s|-y]
       hostname`,
    helpOnError: true,
    usageStatus: 255,
    run: runHostname,
  },
  ...FIREWALL_TOOLS,
  ipvsadm,
  tcpdump,
];
