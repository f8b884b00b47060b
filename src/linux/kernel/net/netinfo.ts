/** A network namespace's state as shown by `ip`, `ss`, `iptables` and `ipvsadm`. */
import type { NetInfo } from '../syscalls.ts';
import { dockerMac, parseAddress } from './addresses.ts';
import type { NetNamespace, Route } from './namespace.ts';
import { printMarkRule, printNatRules } from './nat.ts';

/** Supplies the node's LAN neighbors (ARP entries), which the network stack tracks instead of a namespace. */
export interface NeighbourSource {
  readonly host: NetNamespace;
  readonly vxlanPort: number;
  knownNeighbours(): readonly string[];
}

export function describeNamespace(source: NeighbourSource, ns: NetNamespace): NetInfo {
  return {
    interfaces: interfacesOf(ns, source.vxlanPort),
    routes: ns.routes.filter((route) => !isRoute6(route)),
    routes6: ns.routes.filter(isRoute6),
    sockets: socketsOf(ns),
    neighbours: neighboursOf(source, ns),
    ipvsTimeouts: ns.ipvsTimeouts,
    markRules: ns.markRules.map(printMarkRule),
    natRules: ns.natTable?.lines() ?? printNatRules(ns.natRules, ns.hasInternalChain),
    ipvs: [...ns.ipvs.values()].map((service) => ({
      mark: service.mark,
      scheduler: 'rr' as const,
      destinations: service.destinations.map((one) => ({ ...one })),
    })),
  };
}

const isRoute6 = ({ destination, gateway = '' }: Route) => `${destination}${gateway}`.includes(':');

function interfacesOf(ns: NetNamespace, vxlanPort: number): NetInfo['interfaces'] {
  const list = [...ns.interfaces.values()].sort((a, b) => a.index - b.index);
  return list.map((device) => {
    const master = device.master === undefined ? undefined : ns.interfaces.get(device.master);
    return {
      index: device.index,
      name: device.name,
      kind: device.kind,
      mac: device.mac,
      mtu: device.mtu,
      up: device.up,
      ...(master ? { master: master.name } : {}),
      ...(device.peer
        ? { peerIndex: device.peer.index, peerNamespace: device.peer.namespace }
        : {}),
      ...(device.parent === undefined ? {} : { peerIndex: device.parent }),
      ...(device.vni === undefined
        ? {}
        : { peerIndex: device.index, vxlan: { id: device.vni, port: vxlanPort } }),
      addresses: device.addresses.filter((cidr) => !cidr.includes(':')),
      addresses6: device.addresses.filter(
        (cidr) => cidr.includes(':') && !(cidr === '::1/128' && ns.isLoopback6Disabled),
      ),
    };
  });
}

function socketsOf(ns: NetNamespace): NetInfo['sockets'] {
  const listening = [...ns.listeners].map((socket) => ({
    protocol: socket.protocol,
    state: 'LISTEN' as const,
    local: { address: socket.isDualStack ? '::' : socket.address, port: socket.port },
    isDualStack: socket.isDualStack,
    ...(socket.protocol === 'tcp' && { queue: [socket.backlog.length, socket.limit] as const }),
    ...(socket.owner && { pid: socket.owner.pid, program: socket.owner.program }),
  }));
  const also = [...ns.listeners].flatMap(({ address6: address, isDualStack, port }, i) =>
    address && !isDualStack ? { ...listening[i]!, local: { address, port } } : [],
  );
  const connected = [...ns.sockets].map((socket) => ({
    protocol: socket.protocol,
    state: 'ESTAB' as const,
    local: socket.local,
    peer: socket.peer,
    ...(socket.owner && { pid: socket.owner.pid, program: socket.owner.program }),
  }));
  return [...listening, ...also, ...resolverSockets(ns), ...connected];
}

/** Lists the sockets of Docker's embedded DNS server. As in Docker, they use high ports rather than port 53. */
function resolverSockets(ns: NetNamespace): NetInfo['sockets'] {
  if (!ns.nameServer) return [];
  const protocols = ['tcp', 'udp'] as const;
  return protocols.map((protocol, i) => ({
    protocol,
    state: 'LISTEN' as const,
    local: { address: '127.0.0.11', port: 32768 + ((ns.id * 7919 + i * 104729) % 28232) },
  }));
}

function neighboursOf(source: NeighbourSource, ns: NetNamespace): NetInfo['neighbours'] {
  const list: NetInfo['neighbours'][number][] = [];
  const macOf = (address: string) => source.host.holder(address)?.mac ?? dockerMac(address);
  if (ns === source.host)
    for (const address of source.knownNeighbours())
      list.push({ address, mac: dockerMac(address), device: 'eth0' });
  const met = [...ns.neighbours].sort(
    ([a], [b]) => (parseAddress(a) ?? 0) - (parseAddress(b) ?? 0),
  );
  for (const [address, device] of met) list.push({ address, mac: macOf(address), device });
  for (const [address, { mac, vtep }] of ns.overlayNeighbours.entries())
    list.push({ address, mac, vtep, device: 'vxlan0' });
  return list;
}
