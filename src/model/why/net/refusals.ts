/** Ports, networks and subnets that the kernel or the daemon refused. */
import type { EvidenceOf, NetEvidence, NetworkResource } from '../../../api/index.ts';
import type { NodeCommand } from '../chain.ts';
import { because, cause, fixBy, link, type Finding } from '../finding.ts';
import type { Inquiry, Inspected } from '../inquiry.ts';
import { commandLine } from '../recreate.ts';
import { firstOf, rule, type Answer } from '../rule.ts';
import { managerOf } from '../swarm/nodes.ts';
import { publish, replaceValue, rerun, worksProbe, type Trial } from './fixes.ts';
import { about, mappingsOf, nodeNetworks, sandboxesOf } from './peers.ts';

type FactOf<Kind> = NetEvidence & { readonly kind: Kind };
type Who = Pick<EvidenceOf<'request-failed'>, 'container' | 'program'>;

/** A port that a program couldn't bind, or that the daemon couldn't publish. */
interface Taken {
  readonly q: Inquiry;
  readonly node: string;
  readonly who: Who;
  readonly fact: FactOf<'bind-failed' | 'publish-failed'>;
  readonly container: Inspected | undefined;
  /** The container, if the port is in its own network namespace. */
  readonly inside: Inspected | undefined;
}

/** The kernel or the daemon recorded that it refused a port. */
export const refusedPort = rule(
  'port was refused',
  async (q: Inquiry, node: string, who: Who, fact: Taken['fact']): Promise<Finding> => {
    const { kind, port, holder } = fact;
    const container = await q.container(node, who.container);
    const isPublish = kind === 'publish-failed';
    const inside =
      isPublish || container?.HostConfig.NetworkMode === 'host' ? undefined : container;
    const taken = { q, node, who, fact, container, inside };
    const said = {
      kind: 'port-unavailable',
      program: who.program ?? inside?.name ?? node,
      port,
    } as const;
    const bound = container ? about(container, 'logs', said) : link(said, node, 'ss -ltnp');
    const symptom = isPublish ? link({ kind, port }, node, 'ss -ltnp') : bound;
    if (!holder) return because(symptom, await firstOf([virtualIp, foreignAddress], taken));
    // A container or a service holds a published port through one of Docker's processes.
    const held = await firstOf([heldByContainer, heldByService, heldByProcess], taken, holder);
    return because(symptom, held && { ...held, fixes: await otherPortFix(taken) });
  },
);

type Holder = NonNullable<Taken['fact']['holder']>;

/** The socket that has the port belongs to another container. */
const heldByContainer = rule(
  'port held by a container',
  async ({ q, node, who, fact }: Taken, holder: Holder) => {
    if (fact.kind === 'bind-failed' && holder.container === who.container) return undefined;
    const other = await q.container(node, holder.container);
    return (
      other &&
      cause(
        about(other, 'state', {
          kind: 'port-held-by-container',
          holder: other.name,
          port: fact.port,
        }),
      )
    );
  },
);

/** A service publishes the port that a container was to publish. */
const heldByService = rule('port held by a service', ({ q, fact: { kind, port } }: Taken) => {
  const service = q.model.services.find(({ ports }) => ports.includes(port))?.name;
  if (kind !== 'publish-failed' || !service) return undefined;
  return cause(
    link({ kind: 'service-port-taken', service, port }, managerOf(q), 'docker service ls'),
  );
});

/** A process in the same network namespace listens on the port. */
const heldByProcess = rule(
  'port held by a process',
  ({ node, inside, fact: { port } }: Taken, { program }: Holder) => {
    const fact = {
      kind: 'port-held-by-process',
      program,
      place: inside?.name ?? node,
      port,
    } as const;
    return cause(inside ? about(inside, 'sockets', fact) : link(fact, node, 'ss -ltnp'));
  },
);

async function otherPortFix({ q, node, container, fact: { kind, port } }: Taken) {
  const inner = container && mappingsOf(container).find(({ outer }) => outer === port)?.inner;
  if (kind !== 'publish-failed' || !inner) return [];
  return publish(
    trialOf(q, container),
    container,
    await freePort(q, node, port),
    inner,
    `${port}:${inner}`,
  );
}

const trialOf = (q: Inquiry, container: Inspected): Trial => ({ q, probe: worksProbe(container) });

/** No socket has the port, so the address is what was refused. */
const foreignAddress = rule(
  'bind to a foreign address',
  async ({ q, node, container, inside, fact: { address } }: Taken) => {
    const place = inside?.name ?? node;
    return cause(
      link(
        { kind: 'foreign-address', address, place },
        node,
        inside ? `docker inspect ${place}` : 'ip address',
      ),
      container && (await replaceValue(trialOf(q, container), container, address, '0.0.0.0')),
    );
  },
);

/** The address that a container tried to bind is the virtual IP of a service. */
const virtualIp = rule(
  'bind to a virtual IP',
  async ({ q, container, fact: { address } }: Taken) => {
    const service = q.model.services.find(({ record }) =>
      record.Endpoint?.VirtualIPs?.some(({ Addr }) => Addr?.startsWith(`${address}/`)),
    );
    if (!service || !container) return undefined;
    const { name, shortName } = service;
    const fixes = Array.from(new Set([name, shortName, address]), (host) =>
      replaceValue(trialOf(q, container), container, host, '0.0.0.0'),
    );
    return cause(
      link(
        { kind: 'binds-virtual-ip', address, service: name },
        managerOf(q),
        `docker service inspect -f '{{json .Endpoint.VirtualIPs}}' ${name}`,
        { type: 'service', name },
      ),
      (await Promise.all(fixes)).flat(),
    );
  },
);

export async function freePort(q: Inquiry, node: string, near: number): Promise<number> {
  const host = (await sandboxesOf(q, node)).find(({ container }) => !container);
  const taken = new Set([
    ...(host?.listening.map(({ port }) => port) ?? []),
    ...q.model.services.flatMap(({ ports }) => ports),
  ]);
  let port = near < 1024 ? near + 8000 : near + 1;
  while (taken.has(port)) port++;
  return port;
}

export async function refusedNetwork(
  q: Inquiry,
  node: string,
  who: Who,
  { why, network }: FactOf<'network-refused'>,
): Answer {
  if (why === 'not-attachable') return notAttachable(q, node, network);
  const container = await q.container(node, who.container);
  // The first two say why the daemon didn't find the network, and the last only that it didn't.
  return firstOf([replacedNetwork, prefixedNetwork, missingNetwork], {
    q,
    node,
    network,
    why,
    container,
  });
}

interface Missing {
  readonly q: Inquiry;
  readonly node: string;
  readonly network: string;
  readonly why: FactOf<'network-refused'>['why'];
  readonly container: Inspected | undefined;
}

const LIST = 'docker network ls';

/** The daemon refused a container on an overlay network that isn't attachable. */
const notAttachable = rule(
  'overlay only for services',
  async (q: Inquiry, node: string, network: string) => {
    const shows = `docker network inspect -f '{{.Attachable}}' ${network}`;
    return cause(
      link({ kind: 'network-not-attachable', network }, q.model.leader ?? node, shows),
      await attachableFix(q, node, network),
    );
  },
);

/** The container still has the ID of a network with that name. */
const replacedNetwork = rule('network removed since', ({ node, network, container }: Missing) =>
  container?.NetworkSettings.Networks[network]?.NetworkID
    ? cause(link({ kind: 'network-replaced', network }, node, LIST))
    : undefined,
);

/** Compose created a network for that key, under the project's prefix. */
const prefixedNetwork = rule('network has a project prefix', ({ q, node, network }: Missing) => {
  const actual = nodeNetworks(q, node).find(
    ({ Name, Labels }) => Name !== network && Labels?.['com.docker.compose.network'] === network,
  )?.Name;
  return actual
    ? cause(link({ kind: 'network-prefixed', network, actual }, node, LIST))
    : undefined;
});

/** The daemon recorded that it didn't find the network. */
const missingNetwork = rule(
  'no network of that name',
  ({ node, network, why, container }: Missing) => {
    const create = commandLine(['docker', 'network', 'create', network]);
    return cause(
      link({ kind: `network-${why}`, network }, node, LIST),
      container && fixBy(worksProbe(container), node, create, `docker start ${container.name}`),
    );
  },
);

/** The daemon recorded that a container is still attached to the network. */
export const usedNetwork = rule(
  'network has a container',
  (node: string, fact: FactOf<'network-in-use'>) =>
    cause(link(fact, node, `docker network inspect ${fact.network}`)),
);

/**
 * A network can't be made attachable later, and can't be removed while services use it, so they get a second one.
 */
async function attachableFix(q: Inquiry, node: string, network: string) {
  const user = (await q.containers(node)).find(
    ({ HostConfig }) => HostConfig.NetworkMode === network,
  );
  const container = await q.container(node, user?.Id);
  if (!container) return [];
  const id = q.model.records?.networks.find(({ Spec }) => Spec.Name === network)?.ID;
  const services = q.model.services.filter(({ record }) =>
    record.Spec.TaskTemplate.Networks?.some(({ Target }) => Target === id),
  );
  const second = `${network}-attachable`;
  const first = [
    `docker network create -d overlay --attachable ${second}`,
    ...services.map(
      ({ name, shortName }) =>
        `docker service update --network-add name=${second},alias=${shortName} ${name}`,
    ),
  ].map((command) => ({ node: managerOf(q), command }));
  const fixes = await rerun(trialOf(q, container), container, {
    drop: (flag) => flag === '--network',
    add: [['--network', second]],
  });
  return fixes.map((fix) => ({ ...fix, commands: [...first, ...fix.commands] }));
}

/** The daemon recorded that it had no subnet for a new network. */
export const refusedSubnet = rule(
  'no subnet for a network',
  (q: Inquiry, node: string, fact: FactOf<'subnet-refused'>): Finding => {
    const { network, subnet } = fact;
    const command = commandLine([
      'docker',
      'network',
      'create',
      ...(subnet ? ['--subnet', subnet] : []),
      network,
    ]);
    const probe = { node, command };
    const symptom = link({ kind: 'network-not-created', network, node }, node, LIST);
    return because(symptom, overlappingSubnet(probe, fact) ?? exhaustedPools(q, probe));
  },
);

/** The daemon named the network whose subnet overlaps the one that was asked for. */
const overlappingSubnet = rule(
  'subnet of another network',
  (probe: NodeCommand, { subnet, overlaps: other }: FactOf<'subnet-refused'>) => {
    if (!subnet || !other) return undefined;
    const { node } = probe;
    return cause(
      link(
        { kind: 'subnet-overlaps', subnet, other, node },
        node,
        `docker network inspect ${other}`,
      ),
      fixBy(probe, node, `docker network rm ${other}`),
    );
  },
);

/** The daemon named no overlap, so its default pools have no subnet left. */
const exhaustedPools = rule('address pools used up', (q: Inquiry, probe: NodeCommand) => {
  const { node } = probe;
  const bridges = nodeNetworks(q, node).filter(({ Driver }) => Driver === 'bridge');
  const bits = ({ IPAM }: NetworkResource) => Number(IPAM.Config?.[0]?.Subnet?.split('/')[1] ?? 32);
  const largest = bridges
    .toSorted((a, b) => bits(a) - bits(b))
    .slice(0, 3)
    .map(({ Name }) => Name);
  return cause(
    link({ kind: 'pools-exhausted', count: bridges.length, largest }, node, 'ip route'),
    fixBy(probe, node, 'docker network prune -f'),
  );
});
