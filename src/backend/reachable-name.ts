/**
 * The name by which others can reach a listen address. For a wildcard address, this is the host's first
 * network address.
 */
import { networkInterfaces } from 'node:os';

export function reachableName(listen: string): string {
  const all = Object.values(networkInterfaces()).flatMap((found) => found ?? []);
  const outside = all.find(({ family, internal }) => family === 'IPv4' && !internal)?.address;
  const name = listen === '0.0.0.0' || listen === '::' ? (outside ?? 'localhost') : listen;
  return name.includes(':') ? `[${name}]` : name;
}
