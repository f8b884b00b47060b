/** Docker 29's `GET /networks/{id}`, with the address counts of API 1.52. */
import type { ApiCall, NetworkResource } from '../../../api/index.ts';
import { BACKFILLS_LEGACY_FIELDS } from '../../../api/versions/index.ts';
import { parseCidr } from '../../../linux/kernel/index.ts';
import { AddressPool } from './ipam.ts';
import type { NetworkHost } from './network-host.ts';

function subnetsOf(on: NetworkHost, { Id, IPAM, Scope, ConfigOnly }: NetworkResource) {
  const local = Scope === 'local' ? on.networks.get(Id) : undefined;
  return (ConfigOnly ? [] : (IPAM.Config ?? [])).flatMap(
    ({ Subnet = '', IPRange = '', Gateway = '' }) => {
      const prefix = parseCidr(Subnet)?.prefix;
      if (!prefix) return local?.six ? [[Subnet, local.six.status] as const] : [];
      if (local?.pool?.subnet === Subnet) return [[Subnet, local.pool.status] as const];
      const pool = new AddressPool(prefix, parseCidr(IPRange)?.prefix ?? prefix);
      for (const address of [Gateway, ...(on.swarm?.addressesIn(Id) ?? [])])
        pool.takeThis(address.split('/')[0]!);
      return [[Subnet, pool.status] as const];
    },
  );
}

export function inspectedNetwork(
  on: NetworkHost,
  call: ApiCall,
  view: NetworkResource,
  services?: object,
): object {
  if (!call.inRelease(BACKFILLS_LEGACY_FIELDS)) return { ...view, Services: services };
  const { Containers, ...rest } = view;
  const shown = { ...rest, Containers: Containers ?? {}, Services: services };
  // Only managers know the addresses of a swarm network.
  if (!call.speaks('1.52') || (view.Scope === 'swarm' && on.swarm?.role() !== 'manager'))
    return shown;
  const subnets = subnetsOf(on, view);
  return {
    ...shown,
    Status: { IPAM: subnets.length > 0 ? { Subnets: Object.fromEntries(subnets) } : {} },
  };
}
