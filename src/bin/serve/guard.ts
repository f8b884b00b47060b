/**
 * Access control for the served engines. They accept local programs or, if `serve` listens on a non-loopback
 * address, anyone who can reach it. A cross-site request from a browser is detected by its Origin header or,
 * after DNS rebinding, by its Host header. An empty Host is allowed: buildx sends one, and no browser does.
 */
import type { IncomingHttpHeaders } from 'node:http';

/** The reason a request is rejected; undefined if it is allowed. */
export function objection(headers: IncomingHttpHeaders, address = '127.0.0.1'): string | undefined {
  const { host, origin } = headers;
  const isOurs = (name: string) => isLoopback(name) || (isBeyond(address) && isNearby(name));
  if (host === undefined || (host !== '' && !isOurs(host)))
    return `the Host header "${host ?? ''}" doesn't name this computer`;
  if (origin === undefined) return undefined;
  const match = /^https?:\/\/([^/]+)$/.exec(origin);
  return match && isLoopback(match[1]!)
    ? undefined
    : `cross-origin requests from "${origin}" are not allowed`;
}

/**
 * Applies the Host and Origin check to the first bytes of a connection to a published port. Programs other
 * than browsers may send any Host there, for example to test a proxy's rules. A browser is detected by its
 * Accept-Encoding header, which no web page can change.
 */
export function portObjection(head: string, address?: string): string | undefined {
  const header = (name: string) =>
    new RegExp(`^${name}:[ \\t]*(.*?)[ \\t]*\\r?$`, 'im').exec(head)?.[1];
  const origin = header('origin');
  const named = header('host') ?? '';
  const isBrowser = /\bdeflate\b/.test(header('accept-encoding') ?? '');
  const host = isBrowser && named !== '' && !isLocalName(named) ? named : 'localhost';
  return objection({ host, ...(origin === undefined ? {} : { origin }) }, address);
}

/** Browsers resolve every name under localhost to this computer. */
function isLocalName(host: string): boolean {
  return isLoopback(host) || /^([\w-]+\.)+localhost(:\d{1,5})?$/i.test(host);
}

/**
 * Whether other computers can reach a server that listens on this address, that is, whether it is not a
 * loopback address.
 */
export function isBeyond(address: string): boolean {
  return !isLoopback(address.includes(':') ? `[${address}]` : address);
}

/**
 * Whether the host is an IP address or a name without a dot, like those of containers on one network. DNS
 * rebinding can't use either.
 */
function isNearby(host: string): boolean {
  return /^(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]+\]|[\w-]+)(:\d{1,5})?$/i.test(host);
}

/** Whether the host is a loopback name or address, such as "localhost:2375", "127.0.0.1" or "[::1]:80". */
function isLoopback(host: string): boolean {
  return /^(localhost|127\.\d{1,3}\.\d{1,3}\.\d{1,3}|\[::1\])(:\d{1,5})?$/i.test(host);
}
