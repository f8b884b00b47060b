/** The engine's evidence about ports and subnets that it couldn't allocate. */
import { recordEvidence } from '../../../api/index.ts';
import { parseCidr, prefixesOverlap, type NetworkStack } from '../../../linux/kernel/index.ts';
import type { NetworkRecord, PortRequest } from './records.ts';

export function recordPortRefusal(
  stack: NetworkStack,
  container: string,
  request: PortRequest,
): void {
  const { first: port, protocol } = request;
  const address = request.hostIp || '0.0.0.0';
  const socket = Array.from(stack.host.listeners).find(
    (each) =>
      each.port === port &&
      each.protocol === protocol &&
      (each.address === address || [each.address, address].includes('0.0.0.0')),
  );
  if (!socket && (address === '0.0.0.0' || stack.host.holder(address))) return;
  const behind =
    socket?.proxyTo &&
    stack.sandboxes().findLast(({ addresses }) => addresses.includes(socket.proxyTo!.address));
  const holder = socket && {
    address: socket.address,
    port,
    program: socket.owner?.program ?? '',
    container: (behind ?? socket.owner)?.container,
  };
  recordEvidence(stack.runtime, { kind: 'publish-failed', address, port, holder }, { container });
}

export function recordSubnetRefusal(
  on: { readonly stack: NetworkStack; readonly networks: ReadonlyMap<string, NetworkRecord> },
  network: string,
  subnet: string | undefined,
): void {
  const wanted = parseCidr(subnet ?? '')?.prefix;
  const overlaps = Array.from(on.networks.values()).find(
    ({ pool }) => wanted && pool && prefixesOverlap(pool.prefix, wanted),
  )?.name;
  if (!subnet || overlaps)
    recordEvidence(on.stack.runtime, { kind: 'subnet-refused', network, subnet, overlaps });
}
