/**
 * nslookup, dig and drill, plus name lookup helpers for other tools. Models BusyBox `nslookup.c`, BIND's
 * tools and ldns 1.8.
 */
import { english } from '../../../lib/base';
import { sys, SysError, type Sys } from '../../kernel';
import { formatTime, append } from '../../shell';
import type { Context, Tool } from '../tool';

/** How long to wait for a name server that does not reply. */
const SILENCE_US = 5_000_000;

export function* lookup(
  name: string,
  type: 'A' | 'AAAA' = 'A',
): Sys<{ addresses: readonly string[]; server: string } | undefined> {
  const result = yield* sys.attempt(sys.resolve(name, type));
  return result instanceof SysError ? undefined : result;
}

/** Returns the first name that a reverse lookup gives. */
export function* nameOf(address: string): Sys<string | undefined> {
  const found = yield* sys.attempt(sys.resolve(address, 'PTR'));
  return found instanceof SysError ? undefined : found.addresses[0];
}

/**
 * Looks up a name using only the name server, as nslookup and dig do. A result that came from /etc/hosts
 * instead of a server is ignored.
 */
function* askServer(tool: Context, name: string): ReturnType<typeof lookup> {
  const found = yield* sys.attempt(sys.resolve(name, 'A'));
  if (found instanceof SysError) {
    if (found.errno === 'EAI_AGAIN')
      yield* sys.notice(
        tool.tool.name,
        english`No DNS server answered. Drydock prints NXDOMAIN instead of an error, and ignores timeout options.`,
      );
    return undefined;
  }
  return found.server === '' && !/^\d+\.\d+\.\d+\.\d+$/.test(name) ? undefined : found;
}

/** Raises a notice if the user named another server than the one that answers. */
function* noteServer(tool: Context, given: string | undefined): Sys<void> {
  if (given === undefined) return;
  const server = yield* nameServer();
  if (given !== server)
    yield* sys.notice(`${tool.tool.name} ${given}`, english`The query goes to ${server} instead.`);
}

function* nameServer(): Sys<string> {
  const text = yield* sys.attempt(sys.readText('/etc/resolv.conf'));
  if (text instanceof SysError) return '127.0.0.1';
  return /^nameserver\s+(\S+)/m.exec(text)?.[1] ?? '127.0.0.1';
}

const isNumeric = (name: string) => /^\d+\.\d+\.\d+\.\d+$/.test(name);

/** Converts 2.0.18.172.in-addr.arpa to 172.18.0.2. */
function fromArpa(name: string): string | undefined {
  const match = /^((?:\d+\.){4})in-addr\.arpa\.?$/.exec(name);
  return match?.[1]!.split('.').slice(0, 4).reverse().join('.');
}

/** Formats the answer to one DNS query as BusyBox nslookup does; undefined if the name does not exist. */
function* answerTo(tool: Context, name: string, type: string): Sys<string | undefined> {
  const reverse = fromArpa(name) ?? (isNumeric(name) ? name : undefined);
  if (type === 'ptr' || reverse !== undefined) {
    const arpa = `${(reverse ?? name).split('.').reverse().join('.')}.in-addr.arpa`;
    const host = yield* nameOf(reverse ?? name);
    return host === undefined ? undefined : `${arpa}\tname = ${host}\n`;
  }
  const found = yield* askServer(tool, name);
  // Docker's DNS server forwards non-address queries to the upstream server, which does not know container or
  // service names.
  if (!found || type === 'any') return undefined;
  const more = type === 'aaaa' ? yield* lookup(name, 'AAAA') : undefined;
  const addresses = (type === 'a' ? found : more)?.addresses ?? [];
  return addresses.map((address) => `Name:\t${name}\nAddress: ${address}\n`).join('');
}

/** True if nothing replies at the name server's address. */
function* isSilent(server: string): Sys<boolean> {
  const error = yield* sys.attemptExcept(sys.ping(server, 56, 64, SILENCE_US), 'EINTR');
  return error instanceof SysError;
}

function* runBusyboxNslookup(tool: Context): Sys<number> {
  const [name, given] = tool.args.filter((word) => !word.startsWith('-'));
  if (name === undefined) return yield* tool.usage();
  const asked = tool.args.map((word) => /^-(?:query)?type=(.*)$/i.exec(word)?.[1]);
  const types = asked.filter((type) => type !== undefined).map((type) => type.toLowerCase());
  if (types.length === 0) append(types, isNumeric(name) ? ['ptr'] : ['a', 'aaaa']);
  const server = given ?? (yield* nameServer());
  if (given !== undefined && given !== (yield* nameServer()) && (yield* isSilent(given))) {
    yield* tool.print(';; connection timed out; no servers could be reached\n\n');
    return 1;
  }
  yield* noteServer(tool, given);
  const first = yield* sys.attempt(sys.resolve(name));
  if (first instanceof SysError && first.errno === 'EAI_AGAIN')
    return yield* tool.fail(`can't connect to remote host (${server}): Network is unreachable`);
  yield* tool.print(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
  let status = 0;
  for (const type of types) {
    const answer = yield* answerTo(tool, name, type);
    if (answer === undefined) status = 1;
    yield* tool.print(
      answer === undefined
        ? `** server can't find ${name}: NXDOMAIN\n\n`
        : `Non-authoritative answer:\n${answer}\n`,
    );
  }
  return status;
}

function* runNslookup(tool: Context): Sys<number> {
  if (tool.busybox) return yield* runBusyboxNslookup(tool);
  const [name, given] = tool.args.filter((word) => !word.startsWith('-'));
  if (name === undefined) return yield* tool.usage();
  yield* noteServer(tool, given);
  const found = yield* askServer(tool, name);
  const server = found?.server || (yield* nameServer());
  yield* tool.print(`Server:\t\t${server}\nAddress:\t${server}#53\n\n`);
  if (!found) {
    yield* tool.print(`** server can't find ${name}: NXDOMAIN\n\n`);
    return 1;
  }
  if (isNumeric(name)) {
    const arpa = `${name.split('.').reverse().join('.')}.in-addr.arpa`;
    const names = yield* sys.resolve(name, 'PTR');
    for (const host of names.addresses)
      yield* tool.print(`Non-authoritative answer:\n${arpa}\tname = ${host}\n\n`);
    return 0;
  }
  const more = (yield* lookup(name, 'AAAA'))?.addresses ?? [];
  yield* tool.print('Non-authoritative answer:\n');
  for (const address of [...found.addresses, ...more])
    yield* tool.print(`Name:\t${name}\nAddress: ${address}\n`);
  yield* tool.print('\n');
  return 0;
}

/** Formats a DNS answer as dig 9.18 does. The query ID comes from the simulator's random number generator. */
function* digText(name: string, addresses: readonly string[] | undefined): Sys<string> {
  const servers = /^nameserver\s+(\S+)/m.exec(yield* sys.readText('/etc/resolv.conf'));
  const server = servers?.[1] ?? '127.0.0.1';
  const id = (yield* sys.random(2)).reduce((n, b) => n * 256 + b, 0);
  const status = addresses ? 'NOERROR' : 'NXDOMAIN';
  const full = name.endsWith('.') ? name : `${name}.`;
  const tabs = '\t'.repeat(Math.max(1, 3 - Math.floor(full.length / 8)));
  const answers = (addresses ?? []).map((a) => `${full}${tabs}600\tIN\tA\t${a}\n`).join('');
  const now = formatTime('%a %b %d %H:%M:%S UTC %Y', (yield* sys.clock()).unixUs);
  return (
    `\n; <<>> DiG 9.18.33-1~deb12u2-Debian <<>> ${name}\n;; global options: +cmd\n` +
    `;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: ${id}\n` +
    `;; flags: qr rd ra; QUERY: 1, ANSWER: ${addresses?.length ?? 0}, AUTHORITY: 0, ADDITIONAL: 0\n\n` +
    `;; QUESTION SECTION:\n;${full}${tabs}\tIN\tA\n\n` +
    (answers === '' ? '' : `;; ANSWER SECTION:\n${answers}\n`) +
    `;; Query time: 0 msec\n;; SERVER: ${server}#53(${server}) (UDP)\n;; WHEN: ${now}\n` +
    `;; MSG SIZE  rcvd: ${full.length + 17 + 16 * (addresses?.length ?? 0)}\n\n`
  );
}

function* runDig(tool: Context): Sys<number> {
  const name = tool.args.find((a) => !/^[-+@]/.test(a) && !/^(A|AAAA|ANY)$/.test(a));
  if (name === undefined) return yield* tool.notSimulated('without a name');
  yield* noteServer(tool, tool.args.find((word) => word.startsWith('@'))?.slice(1));
  const found = yield* askServer(tool, name);
  if (!tool.args.includes('+short')) {
    yield* tool.print(yield* digText(name, found?.addresses));
    return 0;
  }
  for (const address of found?.addresses ?? []) yield* tool.print(`${address}\n`);
  return 0;
}

function* runHost(tool: Context): Sys<number> {
  const { operands } = yield* tool.options({ short: '4t:W:' });
  const [name, given] = operands;
  if (name === undefined) return yield* tool.notSimulated('without a name');
  yield* noteServer(tool, given);
  const arpa = `${name.split('.').reverse().join('.')}.in-addr.arpa`;
  const owner = isNumeric(name) ? yield* nameOf(name) : undefined;
  const addresses = isNumeric(name) ? [] : ((yield* askServer(tool, name))?.addresses ?? []);
  if (owner !== undefined) yield* tool.print(`${arpa} domain name pointer ${owner}.\n`);
  for (const address of addresses) yield* tool.print(`${name} has address ${address}\n`);
  if (owner !== undefined || addresses.length > 0) return 0;
  yield* tool.print(`Host ${isNumeric(name) ? `${arpa}.` : name} not found: 3(NXDOMAIN)\n`);
  return 1;
}

function* runDrill(tool: Context): Sys<number> {
  const words = tool.args.filter((word) => !/^(-Q|A|IN)$/i.test(word));
  const [name = '-'] = words;
  if (words.length !== 1 || /^[-@]/.test(name))
    return yield* tool.notSimulated('queries other than address lookups');
  const found = (yield* askServer(tool, name))?.addresses;
  if (tool.args.includes('-Q')) {
    for (const address of found ?? []) yield* tool.print(`${address}\n`);
    return 0;
  }
  const id = (yield* sys.random(2)).reduce((n, b) => n * 256 + b, 0);
  const full = name.endsWith('.') ? name : `${name}.`;
  const answers = (found ?? []).map((address) => `${full}\t600\tIN\tA\t${address}\n`);
  const now = formatTime('%a %b %e %H:%M:%S %Y', (yield* sys.clock()).unixUs);
  yield* tool.print(
    `;; ->>HEADER<<- opcode: QUERY, rcode: ${found ? 'NOERROR' : 'NXDOMAIN'}, id: ${id}\n` +
      `;; flags: qr rd ra ; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: 0, ADDITIONAL: 0 \n` +
      `;; QUESTION SECTION:\n;; ${full}\tIN\tA\n\n;; ANSWER SECTION:\n${answers.join('')}\n` +
      ';; AUTHORITY SECTION:\n\n;; ADDITIONAL SECTION:\n\n;; Query time: 0 msec\n' +
      `;; SERVER: ${yield* nameServer()}\n;; WHEN: ${now}\n` +
      `;; MSG SIZE  rcvd: ${(full.length + 15) * (answers.length + 1) + 2}\n`,
  );
  return 0;
}

export const drill: Tool = { name: 'drill', run: runDrill };

/** BIND's host, which is installed with dig. */
export const host: Tool = { name: 'host', fixedName: true, run: runHost };

export const NAME_TOOLS: readonly Tool[] = [
  {
    name: 'nslookup',
    usage: 'nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]',
    run: runNslookup,
  },
  { name: 'dig', run: runDig, only: 'gnu' },
];
