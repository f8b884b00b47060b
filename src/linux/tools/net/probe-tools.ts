/**
 * traceroute and arping. Models BusyBox `traceroute.c` and `arping.c`. Difference: only the first hop's
 * address is known, because the simulated network sends no ICMP Time Exceeded messages.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { sys, SysError, type NetInfo, type Sys } from '../../kernel/index.ts';
import { routeFor } from './ip.ts';
import { lookup, nameOf } from './name-tools.ts';
import { type Context, type Tool } from '../tool.ts';

const shown = (us: number) => (us / 1000).toFixed(3);

/** Round-trip time to an address, or undefined if there is no reply. */
function* probe(address: string, ttl: number, waitUs: number): Sys<number | undefined> {
  const result = yield* sys.attemptExcept(sys.ping(address, 46, ttl, waitUs), 'EINTR', 'EPERM');
  return result instanceof SysError ? undefined : result.roundTripUs;
}

function* targetOf(tool: Context, host: string): Sys<string> {
  const found = yield* lookup(host);
  return found?.addresses[0] ?? (yield* tool.fail(`bad address '${host}'`));
}

/** Formats as `name (address)`. A host without a name shows its address twice. */
function* named(address: string, numeric: boolean): Sys<string> {
  if (numeric) return address;
  return `${(yield* nameOf(address)) ?? address} (${address})`;
}

interface Tracing {
  readonly address: string;
  readonly gateway: string | undefined;
  readonly probes: number;
  readonly waitUs: number;
  readonly numeric: boolean;
}

/** Prints one hop. Returns true when the destination is reached. */
function* traceHop(tool: Context, ttl: number, way: Tracing): Sys<boolean> {
  const { address, gateway, probes, waitUs, numeric } = way;
  const times: (number | undefined)[] = [yield* probe(address, ttl, waitUs)];
  const isEnd = times[0] !== undefined;
  const who = isEnd ? address : ttl === 1 ? gateway : undefined;
  if (who !== undefined) times.length = 0;
  while (times.length < probes)
    times.push(who === undefined ? undefined : yield* probe(who, 64, waitUs));
  const name = who === undefined ? '' : `${yield* named(who, numeric)}  `;
  const cells = times.map((us) => (us === undefined ? '*' : `${shown(us)} ms`));
  yield* tool.print(`${String(ttl).padStart(2)}  ${name}${cells.join('  ')}\n`);
  yield* tool.flush();
  return isEnd;
}

function gatewayTo(info: NetInfo, address: string): string | undefined {
  return routeFor(info, address)?.gateway;
}

function* runTraceroute(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: '46Flnrvf:m:q:p:t:w:s:i:z:I' });
  const host = operands[0];
  if (host === undefined) return yield* tool.usage();
  const address = yield* targetOf(tool, host);
  const hops = Number(values.get('m') ?? 30);
  const way: Tracing = {
    address,
    gateway: gatewayTo(yield* sys.netinfo(), address),
    probes: Number(values.get('q') ?? 3),
    waitUs: Number(values.get('w') ?? 3) * SECOND_US,
    numeric: flags.has('n'),
  };
  yield* tool.print(`traceroute to ${host} (${address}), ${hops} hops max, 46 byte packets\n`);
  for (let ttl = Number(values.get('f') ?? 1); ttl <= hops; ttl++)
    if (yield* traceHop(tool, ttl, way)) break;
  return 0;
}

function* runArping(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({
    short: 'fqbDUAc:w:I:s:',
    refused: 'DUAbs',
  });
  const host = operands[0];
  if (host === undefined) return yield* tool.usage();
  const address = yield* targetOf(tool, host);
  const device = values.get('I') ?? 'eth0';
  const own = (yield* sys.netinfo()).interfaces.find(({ name }) => name === device);
  if (!own) return yield* tool.fail(`interface ${device} not found: No such device`);
  const source = own.addresses[0]?.split('/')[0] ?? '0.0.0.0';
  const count = Number(values.get('c') ?? Infinity);
  const deadlineUs = Number(values.get('w') ?? Infinity) * SECOND_US;
  const quiet = flags.has('q');
  if (!quiet) yield* tool.print(`ARPING ${address} from ${source} ${device}\n`);
  let sent = 0;
  let received = 0;
  const startUs = (yield* sys.clock()).monotonicUs;
  for (let now = startUs; sent < count && now - startUs < deadlineUs;) {
    const roundTripUs = yield* probe(address, 1, SECOND_US);
    sent++;
    const { neighbours } = yield* sys.netinfo();
    const mac = neighbours.find((one) => one.address === address)?.mac.toLowerCase() ?? '';
    if (roundTripUs !== undefined) received++;
    if (roundTripUs !== undefined && !quiet)
      yield* tool.print(`Unicast reply from ${address} [${mac}] ${shown(roundTripUs)}ms\n`);
    yield* tool.flush();
    if (sent === count || (flags.has('f') && received > 0)) break;
    const { monotonicUs } = yield* sys.clock();
    yield* sys.sleep(Math.max(0, now + SECOND_US - monotonicUs));
    now = (yield* sys.clock()).monotonicUs;
  }
  const answers = `${received} response(s) (0 request(s), 0 broadcast(s))`;
  if (!quiet) yield* tool.print(`Sent ${sent} probe(s) (0 broadcast(s))\nReceived ${answers}\n`);
  return received > 0 ? 0 : 1;
}

export const PROBE_TOOLS: readonly Tool[] = [
  {
    name: 'traceroute',
    usage: `traceroute [-46Flnrv] [-f 1ST_TTL] [-m MAXTTL] [-q PROBES] [-p PORT]
	[-t TOS] [-w WAIT_SEC] [-s SRC_IP] [-i IFACE]
	[-z PAUSE_MSEC] HOST [BYTES]`,
    run: runTraceroute,
    only: 'busybox',
  },
  {
    name: 'arping',
    usage: 'arping [-fqbDUA] [-c CNT] [-w TIMEOUT] [-I IFACE] [-s SRC_IP] DST_IP',
    run: runArping,
    only: 'busybox',
  },
];
