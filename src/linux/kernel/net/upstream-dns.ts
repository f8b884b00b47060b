/** The reachability of the DNS servers that resolve Internet names. */
import { SECOND_US, english } from '../../../lib/base/index.ts';
import type { DnsQuery, Errno } from '../syscalls.ts';
import { isLoopback } from './addresses.ts';
import type { Dial } from '../../../api/index.ts';
import type { NetNamespace } from './namespace.ts';
import { lacksMasquerade } from './nat.ts';
import { walkOutput } from './path.ts';
import { EPHEMERAL_PORT, type Packet } from './segment.ts';
import type { NetworkStack } from './stack.ts';

/** The resolver's default timeout (`RES_TIMEOUT`). */
const TIMEOUT_US = 5 * SECOND_US;
/** How long Docker's embedded DNS server waits for an upstream server (`extIOTimeout`). */
const FORWARD_US = 4 * SECOND_US;
const PRIVATE = /^(10|192\.168|172\.(1[6-9]|2\d|3[01]))\./;
const NO_SERVER = english`Only the LAN's DNS server and public DNS servers answer queries.`;

interface Outage {
  readonly waitUs: number;
  readonly notice?: string;
}

/** Returns how a lookup fails if none of the servers answers, or undefined if one does. */
export function dnsOutage(
  stack: NetworkStack,
  ns: NetNamespace,
  servers: readonly string[],
  dial: Dial,
): Outage | undefined {
  const outages = servers.map((server) => outageOf(stack, ns, server, dial));
  return outages.includes(undefined) ? undefined : outages[0];
}

/** Returns how and when an outage ends a lookup. `isForwarded` means that the embedded DNS server was asked. */
export function failureOf(
  { waitUs }: Outage,
  query: DnsQuery | undefined,
  isForwarded: boolean,
): { readonly errno: Errno; readonly waitUs: number } {
  if (!query) return { errno: 'EAI_AGAIN', waitUs };
  if (waitUs === 0) return { errno: isForwarded ? 'EAI_AGAIN' : 'ECONNREFUSED', waitUs };
  return isForwarded && FORWARD_US < query.timeoutUs
    ? { errno: 'EAI_AGAIN', waitUs: FORWARD_US }
    : { errno: 'ETIMEDOUT', waitUs: query.timeoutUs };
}

function outageOf(
  stack: NetworkStack,
  ns: NetNamespace,
  server: string,
  dial: Dial,
): Outage | undefined {
  if (isLoopback(server)) return { waitUs: 0, notice: NO_SERVER };
  if (!ns.lookup(server)) return { waitUs: 0 };
  // Any address counts as known if `nameServer` is unset. That happens in a large cluster, where a node has taken
  // the address of the LAN's DNS server.
  const isKnown = server === (stack.nameServer ?? server) || stack.isGateway(server);
  if (PRIVATE.test(server) && !isKnown) return { waitUs: TIMEOUT_US, notice: NO_SERVER };
  const { host, filter } = stack;
  if (!filter && !host.natTable && host.forwards('docker0')) return undefined;
  const query: Packet = {
    kind: 'connect',
    protocol: 'udp',
    flow: `dns ${server}`,
    dial,
    ttl: 64,
    costUs: 0,
    accepted: false,
    src: '',
    srcPort: EPHEMERAL_PORT,
    dst: server,
    dstPort: 53,
  };
  const leaves = walkOutput(stack, ns, query).kind === 'lan' && !lacksMasquerade(stack, query);
  return leaves ? undefined : { waitUs: TIMEOUT_US };
}
