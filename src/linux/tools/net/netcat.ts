/**
 * nc on a node: OpenBSD netcat as shipped by Debian. It connects, scans with -z and listens with -l. Proxies
 * are not simulated.
 */
import { errnoText, sys, SysError, type Sys } from '../../kernel/index.ts';
import { relay, type RelayRules } from './relay.ts';
import { SERVICES } from './services.ts';
import { ToolExit, type Context, type Tool } from '../tool.ts';

const USAGE = `usage: nc [-46CDdFhklNnrStUuvZz] [-I length] [-i interval] [-M ttl]
	  [-m minttl] [-O length] [-P proxy_username] [-p source_port]
	  [-q seconds] [-s sourceaddr] [-T keyword] [-V rtable] [-W recvlimit]
	  [-w timeout] [-X proxy_protocol] [-x proxy_address[:port]]
	  [destination] [port]
`;

/** How long `nc -zu` waits for an ICMP error. A port that stays silent counts as open. */
const UDP_WAIT_US = 1e6;

/** Expands a port ("80") or a range ("8000-8010") to a list of ports; undefined if invalid. */
function portsOf(text: string): number[] | undefined {
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
  const [low, high] = [Number(from), Number(to)].sort((a, b) => a - b) as [number, number];
  if (!(low >= 1 && high <= 65535)) return undefined;
  return Array.from({ length: high - low + 1 }, (_, i) => low + i);
}

function* nameOf(address: string): Sys<string> {
  const found = yield* sys.attempt(sys.resolve(address, 'PTR'));
  return found instanceof SysError ? address : (found.addresses[0] ?? address);
}

function* listen(
  tool: Context,
  host: string,
  port: number,
  flags: ReadonlySet<string>,
  rules: RelayRules,
) {
  const listener = yield* sys.listen(
    host === '0.0.0.0' && flags.has('6') ? '::' : host,
    port,
    flags.has('u') ? 'udp' : 'tcp',
  );
  if (flags.has('v')) yield* tool.say(`Listening on ${host} ${port}\n`);
  do {
    const { fd, peer } = yield* sys.accept(listener);
    if (!flags.has('k')) yield* sys.close(listener);
    if (flags.has('v')) {
      const from = flags.has('n') ? peer.address : yield* nameOf(peer.address);
      yield* tool.say(`Connection received on ${from} ${peer.port}\n`);
    }
    yield* relay(fd, rules);
    yield* sys.close(fd);
  } while (flags.has('k'));
  return 0;
}

function* runNetcat(tool: Context): Sys<number> {
  const { flags, values, operands } = yield* tool.options({ short: 'hlzvnukp:w:q:N46' });
  const quit = Number(values.get('q') ?? -1);
  const quits = quit >= 0;
  const us = values.has('w') ? Number(values.get('w')) * 1e6 : undefined;
  const quitUs = quits ? quit * 1e6 : undefined;
  const rules = { shuts: quits || flags.has('N'), quitUs, idleUs: us };
  const host = flags.has('l') && operands.length < 2 ? '0.0.0.0' : operands[0];
  const text = flags.has('l') ? (operands.at(-1) ?? values.get('p')) : operands[1];
  if (host === undefined) return yield* complain(tool, USAGE);
  if (text === undefined) return yield* complain(tool, 'nc: missing port number\n');
  const ports = portsOf(text);
  if (!ports) return yield* complain(tool, `nc: port number invalid: ${text}\n`);
  const address = yield* addressOf(tool, host, text);
  if (flags.has('l')) return yield* listen(tool, address, ports[0]!, flags, rules);
  const shown = address === host ? host : `${host} (${address})`;
  const protocol = flags.has('u') ? 'udp' : 'tcp';
  let status = 1;
  for (const port of ports) {
    const fd = yield* sys.attemptExcept(
      sys.connect(address, port, protocol === 'udp' ? UDP_WAIT_US : us, protocol),
      'EINTR',
    );
    if (fd instanceof SysError && (protocol === 'tcp' || fd.errno !== 'ETIMEDOUT')) {
      const why =
        fd.errno === 'ETIMEDOUT' && us
          ? 'timed out: Operation now in progress'
          : `failed: ${errnoText(fd.errno)}`;
      if (flags.has('v') && protocol === 'tcp')
        yield* tool.say(`nc: connect to ${shown} port ${port} (tcp) ${why}\n`);
      continue;
    }
    status = 0;
    const service = (flags.has('n') ? undefined : SERVICES[port]) ?? '*';
    if (flags.has('v'))
      yield* tool.say(`Connection to ${shown} ${port} port [${protocol}/${service}] succeeded!\n`);
    if (fd instanceof SysError) continue;
    if (!flags.has('z'))
      yield* sys.attemptExcept(relay(fd, { ...rules, waitsForInput: true }), 'EINTR');
    yield* sys.close(fd);
  }
  return status;
}

function* addressOf(tool: Context, host: string, port: string): Sys<string> {
  const found = yield* sys.attempt(sys.resolve(host), 'ENOTFOUND', 'EAI_AGAIN');
  if (found instanceof SysError) {
    const what = `getaddrinfo for host "${host}" port ${port}`;
    return yield* complain(tool, `nc: ${what}: ${errnoText(found.errno)}\n`);
  }
  return found.addresses[0]!;
}

function* complain(tool: Context, text: string): Sys<never> {
  yield* tool.say(text);
  throw new ToolExit(1);
}

export const netcat: Tool = {
  name: 'nc',
  onlyLetters: true,
  usage: `nc [OPTIONS] HOST PORT  - connect
nc [OPTIONS] -l -p PORT [HOST] [PORT]  - listen`,
  run: runNetcat,
};
