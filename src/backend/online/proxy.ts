/** A school's proxy, from `HTTPS_PROXY` and `NO_PROXY`, and tunnels through it. */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { isIP, isIPv6, type Socket } from 'node:net';
import { unescape } from 'node:querystring';
import { connect } from 'node:tls';
import { isInRanges } from './address-rule.ts';
import type { Wire } from './wire.ts';

export interface Proxy {
  readonly url: URL;
  /** The domains and ranges that are reached directly. An entry may end in a port. */
  readonly except: readonly string[];
}

export const PROXY_VARIABLES = ['HTTPS_PROXY', 'https_proxy', 'NO_PROXY', 'no_proxy'] as const;
const TUNNEL_MS = 10_000;

/** The proxy's own rules don't let a host through. */
export class ProxyRefusal extends Error {}

export function proxyOf(env: NodeJS.ProcessEnv): Proxy | undefined {
  const [upper, lower, upperExcept, lowerExcept] = PROXY_VARIABLES.map((name) => env[name]);
  const given = upper || lower;
  if (!given) return undefined;
  const text = given.includes('://') ? given : `http://${given}`;
  // Don't quote the value, because it may have a password.
  if (!/^https?:/i.test(text) || !URL.canParse(text))
    throw new Error('HTTPS_PROXY: expected a URL such as http://proxy.example:3128');
  const listed = (upperExcept || lowerExcept || '').toLowerCase().split(/[\s,]+/);
  const except = [...listed, 'localhost', '127.0.0.0/8', '::1'];
  return { url: new URL(text), except: except.map((each) => each.replace(/^\*?\./, '')) };
}

/** Without `port`, only an entry for all ports matches. */
export function isExcepted(host: string, port: number | undefined, { except }: Proxy): boolean {
  return except.some((entry) => {
    const [, name = entry, only] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
    if (only !== undefined && Number(only) !== port) return false;
    const bare = name.replace(/^\[|\]$/g, '');
    return bare === '*' || `.${host}`.endsWith(`.${bare}`) || isInRanges(host, [bare]);
  });
}

/** A URL's host, without an IPv6 address's brackets, and its port. */
export function endpointOf({ hostname, port, protocol }: URL): [host: string, port: number] {
  return [hostname.replace(/^\[|\]$/g, ''), Number(port || (protocol === 'https:' ? 443 : 80))];
}

/** Starts TLS on a connection if the URL asks for it. */
export function secured(socket: Socket, url: URL, ca: string): Socket {
  if (url.protocol !== 'https:') return socket;
  const [host] = endpointOf(url);
  return connect({ socket, host, ca, ...(isIP(host) ? {} : { servername: host }) });
}

export async function tunnel(wire: Wire, { url }: Proxy, host: string, port: number) {
  const line = secured(await wire.connect(...endpointOf(url)), url, wire.roots);
  const path = `${isIPv6(host) ? `[${host}]` : host}:${port}`;
  const login = Buffer.from(unescape(`${url.username}:${url.password}`)).toString('base64');
  const headers = { host: path, ...(url.username && { 'proxy-authorization': `Basic ${login}` }) };
  const asking = request({ method: 'CONNECT', path, headers, createConnection: () => line }).end();
  const late = setTimeout(() => asking.destroy(new Error("the proxy didn't answer")), TUNNEL_MS);
  const answer = await once(asking, 'connect').finally(() => clearTimeout(late));
  const [{ statusCode }, socket, early] = answer as [IncomingMessage, Socket, Buffer];
  if (statusCode === 200) {
    socket.unshift(early);
    return socket;
  }
  socket.destroy();
  const why = `the proxy answered CONNECT ${path} with status ${statusCode}`;
  throw statusCode === 403 ? new ProxyRefusal(why) : new Error(why);
}
