/**
 * nslookup, dig, host and drill, plus name lookup helpers for other tools. Models BusyBox `nslookup.c`, BIND's
 * tools and ldns 1.8.
 */
import { SECOND_US } from '../../../lib/base/index.ts';
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import { formatTime, append } from '../../shell/index.ts';
import type { Context, Tool } from '../tool.ts';
import {
  ask,
  askWithRetries,
  DEFAULT_SECONDS,
  isNumeric,
  readResolver,
  toArpa,
  type Question,
  type Reply,
} from './dns-query.ts';

/** BusyBox counts its timeout in milliseconds, in an `int`. */
const BUSYBOX_MAX = 2147483;
const DRILL_TRIES = 3;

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

/** Converts 2.0.18.172.in-addr.arpa to 172.18.0.2. */
function fromArpa(name: string): string | undefined {
  const match = /^((?:\d+\.){4})in-addr\.arpa\.?$/.exec(name);
  return match?.[1]!.split('.').slice(0, 4).reverse().join('.');
}

function questionFor(name: string): Question {
  const address = isNumeric(name) ? name : fromArpa(name);
  return address === undefined ? { name, type: 'A' } : { name: address, type: 'PTR' };
}

/** The IPv6 addresses of a name, from the server that knew its IPv4 addresses. */
function* ipv6Of(name: string, { server }: Reply): Sys<readonly string[]> {
  const reply = yield* ask(server, { name, type: 'AAAA' }, DEFAULT_SECONDS);
  return reply instanceof SysError ? [] : reply.addresses;
}

/** Formats an answer as both kinds of nslookup do. */
function answerText({ name, type }: Question, values: readonly string[]): string {
  const line = (value: string) =>
    type === 'PTR' ? `${toArpa(name)}\tname = ${value}\n` : `Name:\t${name}\nAddress: ${value}\n`;
  return `Non-authoritative answer:\n${values.map(line).join('')}\n`;
}

/** The name and value of each `NAME=VALUE` option that `names` matches. */
function settingsOf(tool: Context, names: RegExp): [string, string][] {
  return tool.args.flatMap((word) => {
    const [name = '', value] = word.split('=');
    return value !== undefined && names.test(name) ? [[name.slice(1), value]] : [];
  });
}

/** Parses a number as BIND's tools do, which print their error message on stdout. */
function* bindNumber(tool: Context, what: string, text: string): Sys<number | undefined> {
  if (/^\d+$/.test(text)) return Number(text);
  yield* tool.print(`invalid ${what} '${text}': not a valid number\n`);
  return undefined;
}

/** Asks each server in turn. BusyBox's retries fall within the timeout, so they don't make the wait longer. */
function* askAsBusybox(tool: Context, question: Question, given?: string): Sys<Reply | undefined> {
  let seconds = DEFAULT_SECONDS;
  for (const [option, text] of settingsOf(tool, /^-(timeout|retry)$/)) {
    if (!/^\d+$/.test(text)) return yield* tool.fail(`invalid number '${text}'`);
    if (option !== 'timeout') continue;
    seconds = Number(text);
    if (seconds < 1 || seconds > BUSYBOX_MAX)
      return yield* tool.fail(`number ${text} is not in 1..${BUSYBOX_MAX} range`);
  }
  for (const server of (yield* readResolver(tool, given)).servers) {
    const reply = yield* ask(server, question, seconds);
    if (!(reply instanceof SysError)) return reply;
    if (reply.errno === 'ENETUNREACH')
      return yield* tool.fail(`can't connect to remote host (${server}): Network is unreachable`);
    if (reply.errno === 'ECONNREFUSED')
      yield* tool.warn(`write to '${server}': Connection refused`);
  }
  yield* tool.print(';; connection timed out; no servers could be reached\n\n');
  return undefined;
}

function* runBusyboxNslookup(tool: Context, name: string, given?: string): Sys<number> {
  const question = questionFor(name);
  const isReverse = question.type === 'PTR';
  const types = settingsOf(tool, /^-(query)?type$/i).map(([, type]) => type.toLowerCase());
  if (types.length === 0) append(types, isReverse ? ['ptr'] : ['a', 'aaaa']);
  const reply = yield* askAsBusybox(tool, question, given);
  if (!reply) return 1;
  yield* tool.print(`Server:\t\t${reply.server}\nAddress:\t${reply.server}:53\n\n`);
  let exitCode = 0;
  for (const type of types) {
    // Docker's DNS server forwards non-address queries to the upstream server, which does not know container or
    // service names.
    const isForwarded = !isReverse && (type === 'any' || type === 'ptr');
    const status = isForwarded && reply.status === 'NOERROR' ? 'NXDOMAIN' : reply.status;
    if (status !== 'NOERROR') {
      exitCode = 1;
      yield* tool.print(`** server can't find ${name}: ${status}\n\n`);
    } else if (isReverse || type === 'a') yield* tool.print(answerText(question, reply.addresses));
    else yield* tool.print(answerText(question, type === 'aaaa' ? yield* ipv6Of(name, reply) : []));
  }
  return exitCode;
}

function* runNslookup(tool: Context): Sys<number> {
  const [name, given] = tool.args.filter((word) => !word.startsWith('-'));
  if (name === undefined) return yield* tool.usage();
  if (tool.busybox) return yield* runBusyboxNslookup(tool, name, given);
  const resolver = { ...(yield* readResolver(tool, given)) };
  for (const [option, text] of settingsOf(tool, /^-(timeout|retry)$/)) {
    const value = yield* bindNumber(tool, option === 'retry' ? 'tries' : option, text);
    if (value === undefined) continue;
    if (option === 'retry') resolver.tries = Math.max(1, value);
    else resolver.seconds = value || DEFAULT_SECONDS;
  }
  const question = questionFor(name);
  const reply = yield* askWithRetries(tool, resolver, question);
  if (!reply) {
    yield* tool.print('\n');
    return 1;
  }
  const { server, status, addresses } = reply;
  if (status === 'SERVFAIL') yield* tool.print(`;; Got SERVFAIL reply from ${server}\n`);
  yield* tool.print(`Server:\t\t${server}\nAddress:\t${server}#53\n\n`);
  if (status !== 'NOERROR') {
    yield* tool.print(`** server can't find ${name}: ${status}\n\n`);
    return 1;
  }
  const more = question.type === 'A' ? yield* ipv6Of(name, reply) : [];
  yield* tool.print(answerText(question, [...addresses, ...more]));
  return 0;
}

/** Formats a DNS answer as dig 9.18 does. The query ID comes from the simulator's random number generator. */
function* digText(name: string, { server, status, addresses }: Reply): Sys<string> {
  const id = (yield* sys.random(2)).reduce((n, b) => n * 256 + b, 0);
  const full = name.endsWith('.') ? name : `${name}.`;
  const tabs = '\t'.repeat(Math.max(1, 3 - Math.floor(full.length / 8)));
  const answers = addresses.map((a) => `${full}${tabs}600\tIN\tA\t${a}\n`).join('');
  const now = formatTime('%a %b %d %H:%M:%S UTC %Y', (yield* sys.clock()).unixUs);
  return (
    `;; Got answer:\n;; ->>HEADER<<- opcode: QUERY, status: ${status}, id: ${id}\n` +
    `;; flags: qr rd ra; QUERY: 1, ANSWER: ${addresses.length}, AUTHORITY: 0, ADDITIONAL: 0\n\n` +
    `;; QUESTION SECTION:\n;${full}${tabs}\tIN\tA\n\n` +
    (answers === '' ? '' : `;; ANSWER SECTION:\n${answers}\n`) +
    `;; Query time: 0 msec\n;; SERVER: ${server}#53(${server}) (UDP)\n;; WHEN: ${now}\n` +
    `;; MSG SIZE  rcvd: ${full.length + 17 + 16 * addresses.length}\n\n`
  );
}

function* runDig(tool: Context): Sys<number> {
  const name = tool.args.find((a) => !/^[-+@]/.test(a) && !/^(A|AAAA|ANY)$/.test(a));
  if (name === undefined) return yield* tool.notSimulated('without a name');
  const given = tool.args.find((word) => word.startsWith('@'))?.slice(1);
  const resolver = { ...(yield* readResolver(tool, given)) };
  for (const [option, text] of settingsOf(tool, /^\+(time|timeout|tries|retry)$/)) {
    const what = option === 'retry' ? 'retries' : option === 'tries' ? option : 'timeout';
    const value = yield* bindNumber(tool, what, text);
    if (value === undefined) return yield* tool.fail(`Couldn't parse ${what}`, 10);
    if (what === 'timeout') resolver.seconds = Math.max(1, value);
    else resolver.tries = what === 'retries' ? value + 1 : Math.max(1, value);
  }
  const isShort = tool.args.includes('+short');
  const banner =
    isShort || tool.args.includes('+noall')
      ? ''
      : `\n; <<>> DiG 9.18.33-1~deb12u2-Debian <<>> ${tool.args.join(' ')}\n` +
        `${given === undefined ? '' : '; (1 server found)\n'};; global options: +cmd\n`;
  const reply = yield* askWithRetries(tool, resolver, { name, type: 'A' }, banner);
  if (!reply) return 9;
  if (isShort) for (const address of reply.addresses) yield* tool.print(`${address}\n`);
  else yield* tool.print(banner + (yield* digText(name, reply)));
  return 0;
}

function* runHost(tool: Context): Sys<number> {
  const { operands, values } = yield* tool.options({ short: '4R:t:W:' });
  const [name, given] = operands;
  if (name === undefined) return yield* tool.notSimulated('without a name');
  const { servers, seconds } = yield* readResolver(tool, given);
  const atLeastOne = (text = '') => Math.max(1, Number.parseInt(text) || 0);
  const resolver = {
    servers,
    seconds: values.has('W') ? atLeastOne(values.get('W')) : seconds,
    tries: atLeastOne(values.get('R')) + 1,
  };
  const isReverse = isNumeric(name);
  const reply = yield* askWithRetries(tool, resolver, { name, type: isReverse ? 'PTR' : 'A' });
  if (!reply) return 1;
  for (const value of reply.addresses)
    yield* tool.print(
      isReverse
        ? `${toArpa(name)} domain name pointer ${value}.\n`
        : `${name} has address ${value}\n`,
    );
  if (reply.addresses.length > 0) return 0;
  const code = reply.status === 'SERVFAIL' ? '2(SERVFAIL)' : '3(NXDOMAIN)';
  yield* tool.print(`Host ${isReverse ? `${toArpa(name)}.` : name} not found: ${code}\n`);
  return 1;
}

/** Asks each server in turn. ldns doesn't see a refusal, and waits as if the server were silent. */
function* askAsDrill(tool: Context, name: string): Sys<Reply | undefined> {
  let reason = '';
  for (const server of (yield* readResolver(tool)).servers)
    for (let tries = 0; tries < DRILL_TRIES; tries++) {
      const reply = yield* ask(server, { name, type: 'A' }, DEFAULT_SECONDS);
      if (!(reply instanceof SysError)) return reply;
      if (reply.errno === 'ECONNREFUSED') yield* sys.sleep(DEFAULT_SECONDS * SECOND_US);
      reason =
        reply.errno === 'ENETUNREACH'
          ? 'Error creating socket'
          : 'Could not send or receive, because of network error';
    }
  yield* tool.say(`Error: error sending query: ${reason}\n`);
  return undefined;
}

function* runDrill(tool: Context): Sys<number> {
  const words = tool.args.filter((word) => !/^(-Q|A|IN)$/i.test(word));
  const [name = '-'] = words;
  if (words.length !== 1 || /^[-@]/.test(name))
    return yield* tool.notSimulated('queries other than address lookups');
  const reply = yield* askAsDrill(tool, name);
  if (!reply) return 1;
  if (tool.args.includes('-Q')) {
    for (const address of reply.addresses) yield* tool.print(`${address}\n`);
    return 0;
  }
  const id = (yield* sys.random(2)).reduce((n, b) => n * 256 + b, 0);
  const full = name.endsWith('.') ? name : `${name}.`;
  const answers = reply.addresses.map((address) => `${full}\t600\tIN\tA\t${address}\n`);
  const now = formatTime('%a %b %e %H:%M:%S %Y', (yield* sys.clock()).unixUs);
  yield* tool.print(
    `;; ->>HEADER<<- opcode: QUERY, rcode: ${reply.status}, id: ${id}\n` +
      `;; flags: qr rd ra ; QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: 0, ADDITIONAL: 0 \n` +
      `;; QUESTION SECTION:\n;; ${full}\tIN\tA\n\n;; ANSWER SECTION:\n${answers.join('')}\n` +
      ';; AUTHORITY SECTION:\n\n;; ADDITIONAL SECTION:\n\n;; Query time: 0 msec\n' +
      `;; SERVER: ${reply.server}\n;; WHEN: ${now}\n` +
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
