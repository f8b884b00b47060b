/** The choice between 127.0.0.1 and ::1 for BusyBox applets, which connect only to a name's first address. */
import { sys, SysError, type Sys } from '../../kernel/index.ts';
import type { Context } from '../tool.ts';

/**
 * Resolves a host to the one address that BusyBox connects to. For a name such as `localhost`, Alpine's BusyBox
 * picks ::1 if the container has that address. Other builds prefer IPv4.
 */
export function* busyboxAddress(tool: Context, host: string): Sys<string> {
  const [address = host] = (yield* sys.resolve(host)).addresses;
  if (tool.debianBuild || address !== '127.0.0.1' || address === host) return address;
  if ((yield* sys.attempt(sys.stat('/etc/alpine-release'))) instanceof SysError) return address;
  if (!(yield* sys.netinfo()).interfaces[0]?.addresses6.includes('::1/128')) return address;
  const found = yield* sys.attempt(sys.resolve(host, 'AAAA'));
  return found instanceof SysError ? address : (found.addresses[0] ?? address);
}
