/** Queries to DNS servers, with the timeouts and retries of BIND's tools (`dighost.c`). */
import { english, SECOND_US } from '../../../lib/base/index.ts';
import { nameServersOf, sys, SysError, type Resolved, type Sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';

export interface Question {
  readonly name: string;
  readonly type: 'A' | 'AAAA' | 'PTR';
}

export interface Reply extends Resolved {
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'SERVFAIL';
}

/** The servers to ask, how long to wait for each reply, and how often to ask the first server. */
export interface Resolver {
  readonly servers: readonly string[];
  readonly seconds: number;
  readonly tries: number;
}

export const DEFAULT_SECONDS = 5;
const MAX_SECONDS = 0xffff;
const MAX_SERVERS = 3;

export const isNumeric = (name: string) => /^\d+\.\d+\.\d+\.\d+$/.test(name);

/** Reads /etc/resolv.conf. `given` is the server that the user named. */
export function* readResolver(tool: Context, given?: string): Sys<Resolver> {
  const read = yield* sys.attempt(sys.readText('/etc/resolv.conf'));
  const text = read instanceof SysError ? '' : read;
  const option = (name: string) =>
    Number(new RegExp(`^\\s*options\\s.*\\b${name}:(\\d+)`, 'm').exec(text)?.[1]);
  const [server = '127.0.0.1', ...others] = nameServersOf(text).slice(0, MAX_SERVERS);
  const isUsable = given !== undefined && isNumeric(given);
  if (given !== undefined && !isUsable)
    yield* sys.notice(`${tool.tool.name} ${given}`, english`The query goes to ${server} instead.`);
  return {
    servers: isUsable ? [given] : [server, ...others],
    seconds: option('timeout') || DEFAULT_SECONDS,
    tries: option('attempts') || 3,
  };
}

/** Asks one server once. Without a reply, the result is ETIMEDOUT, ECONNREFUSED or ENETUNREACH. */
export function* ask(server: string, question: Question, seconds: number): Sys<Reply | SysError> {
  const query = { server, timeoutUs: Math.min(seconds, MAX_SECONDS) * SECOND_US };
  const found = yield* sys.attemptExcept(function* (): Sys<Resolved> {
    return (yield { call: 'resolve', ...question, query }) as Resolved;
  }, 'EINTR');
  if (!(found instanceof SysError)) return { ...found, status: 'NOERROR' };
  if (found.errno === 'ENOTFOUND') return { server, addresses: [], status: 'NXDOMAIN' };
  return found.errno === 'EAI_AGAIN' ? { server, addresses: [], status: 'SERVFAIL' } : found;
}

/**
 * Asks as BIND's tools do, and prints each failure. Only the first server gets retries. `banner` is printed before
 * giving up.
 */
export function* askWithRetries(
  tool: Context,
  { servers, seconds, tries }: Resolver,
  question: Question,
  banner = '',
): Sys<Reply | undefined> {
  const total = tries + servers.length - 1;
  for (let sent = 1; sent <= total; sent++) {
    const server = servers[Math.max(0, sent - tries)]!;
    const reply = yield* ask(server, question, seconds);
    if (!(reply instanceof SysError)) return reply;
    const isUnsent = reply.errno === 'ENETUNREACH';
    const reason = reply.errno === 'ETIMEDOUT' ? 'timed out' : 'connection refused';
    const name = question.type === 'PTR' ? toArpa(question.name) : question.name;
    yield* tool.print(
      isUnsent
        ? `;; UDP setup with ${server}#53(${server}) for ${name} failed: network unreachable.\n`
        : `;; communications error to ${server}#53: ${reason}\n`,
    );
    if (isUnsent || sent === total)
      yield* tool.print(`${isUnsent ? '' : banner};; no servers could be reached\n`);
    yield* tool.flush();
  }
  return undefined;
}

/** Converts 172.18.0.2 to 2.0.18.172.in-addr.arpa. */
export const toArpa = (address: string) => `${address.split('.').reverse().join('.')}.in-addr.arpa`;
