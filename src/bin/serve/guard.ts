/**
 * Who may speak to the served engines: programs of this very computer or, where `serve` listens at another
 * address, all who reach it. A page of some other site that makes the browser send a request gives itself away
 * by its Origin, or by its Host after a DNS trick. buildx sends an empty Host, which no browser does: the host of
 * an http address is never empty.
 */
import type { IncomingHttpHeaders } from 'node:http';

/** Why a request is refused; undefined if it is not. */
export function objection(headers: IncomingHttpHeaders, address = '127.0.0.1'): string | undefined {
  const { host, origin } = headers;
  const isOurs = (name: string) => isLoopback(name) || (isBeyond(address) && isNearby(name));
  if (host === undefined || (host !== '' && !isOurs(host)))
    return `the host "${host ?? ''}" is not this computer`;
  if (origin === undefined) return undefined;
  const match = /^https?:\/\/([^/]+)$/.exec(origin);
  return match && isLoopback(match[1]!) ? undefined : `the origin "${origin}" is foreign`;
}

/**
 * The same for the beginning of a connection to a published port. Programs may name any host there, as one does
 * to try a proxy's rules; a browser gives itself away by the encodings that it takes, which no page can change.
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

/** Browsers take every name under localhost for this computer. */
function isLocalName(host: string): boolean {
  return isLoopback(host) || /^([\w-]+\.)+localhost(:\d{1,5})?$/i.test(host);
}

/** Whether others than this computer can reach that address. */
export function isBeyond(address: string): boolean {
  return !isLoopback(address.includes(':') ? `[${address}]` : address);
}

/** An address as such, or a name without a dot, as containers of one network have: no DNS trick can use these. */
function isNearby(host: string): boolean {
  return /^(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]+\]|[\w-]+)(:\d{1,5})?$/i.test(host);
}

/** "localhost:2375", "127.0.0.1", "[::1]:80" */
function isLoopback(host: string): boolean {
  return /^(localhost|127\.\d{1,3}\.\d{1,3}\.\d{1,3}|\[::1\])(:\d{1,5})?$/i.test(host);
}
