/** Requests that went wrong because of how a swarm names and addresses its services. */
import type { ServiceFacts } from '../../cluster/facts.ts';
import { nodeNamed } from '../../cluster/find.ts';
import { cause, link } from '../finding.ts';
import type { Inquiry } from '../inquiry.ts';
import { rule, type Answer } from '../rule.ts';
import { managerOf } from '../swarm/nodes.ts';
import type { Fact } from '../words.ts';
import { networksOf, type Peer, type Request } from './peers.ts';

function isInSubnet(address: string, subnet = ''): boolean {
  const [base = '', bits] = subnet.split('/');
  const prefixOf = (text: string) =>
    Math.floor(
      text.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) / 2 ** (32 - Number(bits)),
    );
  return prefixOf(address) === prefixOf(base);
}

const overlaysAt = ({ model }: Inquiry, address: string) =>
  (model.records?.networks ?? [])
    .filter(({ IPAMOptions }) =>
      IPAMOptions?.Configs?.some(({ Subnet }) => isInSubnet(address, Subnet)),
    )
    .map(({ Spec }) => Spec.Name);

export const attachmentsOf = ({ record: { Spec } }: ServiceFacts) =>
  Spec.TaskTemplate.Networks ?? Spec.Networks ?? [];

export const serviceNames = (service: ServiceFacts): string[] => [
  service.name,
  ...attachmentsOf(service).flatMap(({ Aliases }) => Aliases ?? []),
];

/** An address in an overlay's subnet that can't be reached from where the client is. */
export async function misaddressed(request: Request): Answer {
  const { q, dial, client } = request;
  const network = overlaysAt(q, dial.address).find(
    (name) => !client || networksOf(client).includes(name),
  );
  if (!network) return undefined;
  const node = q.model.nodes.find(({ address }) => address === dial.address)?.name;
  if (!dial.container) return node ? undefined : overlayFromHost(request, network);
  if (!client) return undefined;
  return node ? hiddenNode(request, network, node) : outdatedAddress(request, client);
}

const inSubnet = (q: Inquiry, fact: Fact & { readonly network: string }) =>
  cause(
    link(fact, managerOf(q), `docker network inspect -f '{{json .IPAM.Config}}' ${fact.network}`),
  );

/** A program on the host dialed an address of an overlay network. */
const overlayFromHost = rule(
  'overlay address from the host',
  ({ q, dial: { address } }: Request, network: string) =>
    inSubnet(q, { kind: 'overlay-from-host', address, network }),
);

/** A container dialed a node whose address is in the subnet of the container's overlay network. */
const hiddenNode = rule(
  'subnet covers a node',
  ({ q, dial: { address } }: Request, network: string, node: string) =>
    inSubnet(q, { kind: 'subnet-hides-node', address, node, network }),
);

/** The client dialed a service's name at an address that neither the service nor a task of it has. */
const outdatedAddress = rule('old address of a service', ({ q, dial }: Request, client: Peer) => {
  const { address } = dial;
  const named = q.model.services.filter((each) => serviceNames(each).includes(dial.host));
  const addresses = named.flatMap(({ record, history }) => [
    ...(record.Endpoint?.VirtualIPs?.map(({ Addr }) => Addr) ?? []),
    ...history.flatMap(
      (task) => task.record.NetworksAttachments?.flatMap(({ Addresses }) => Addresses) ?? [],
    ),
  ]);
  if (!named[0] || addresses.some((each) => each?.startsWith(`${address}/`))) return undefined;
  const service = named[0].name;
  return cause(
    link(
      { kind: 'vip-outdated', client: client.label, service, old: address },
      managerOf(q),
      `docker service inspect -f '{{json .Endpoint.VirtualIPs}}' ${service}`,
    ),
  );
});

/** The name is a node's hostname, which Docker's DNS doesn't know. */
export const nodeName = rule('node name in a container', ({ q, dial: { host: name } }: Request) => {
  const address = nodeNamed(q.model, name)?.address;
  return address
    ? cause(link({ kind: 'name-of-node', name, address }, name, 'hostname -i'))
    : undefined;
});

/** The name is a task's, such as `web.1`, which Docker's DNS doesn't know. */
export const taskName = rule('task name as a hostname', ({ q, dial: { host: name } }: Request) => {
  const service = q.model.services.find((each) =>
    serviceNames(each).includes(name.replace(/\.\d+$/, '')),
  )?.name;
  if (service === undefined) return undefined;
  return cause(
    link({ kind: 'name-of-task', name, service }, managerOf(q), `docker service ps ${service}`),
  );
});

/** Another service has the service's short name as an alias on one of its networks. */
export const sharedAliases = rule(
  'alias of several services',
  (q: Inquiry, service: ServiceFacts) => {
    return attachmentsOf(service).flatMap(({ Target, Aliases }) =>
      (Aliases ?? []).flatMap((name) => {
        const services = q.model.services
          .filter((each) =>
            attachmentsOf(each).some((own) => own.Target === Target && own.Aliases?.includes(name)),
          )
          .map((each) => each.name);
        const network = q.model.records?.networks.find(({ ID }) => ID === Target)?.Spec.Name;
        if (!network || services.length < 2 || name !== service.shortName) return [];
        const fact = { kind: 'alias-shared', name, network, services } as const;
        return [
          { ...cause(link(fact, managerOf(q), `docker network inspect -v ${network}`)), name },
        ];
      }),
    );
  },
);
