/** Ports, networks and subnets that the kernel or the daemon refused. */
import type { EvidenceOf, NetEvidence, NetworkResource } from '../../../api';
import { because, cause, fixBy, link, type Finding } from '../finding';
import type { Inquiry, Inspected } from '../inquiry';
import { commandLine } from '../recreate';
import { managerOf } from '../swarm/nodes';
import { publish, replaceValue, rerun, worksProbe, type Trial } from './fixes';
import { about, mappingsOf, nodeNetworks, sandboxesOf } from './peers';

type FactOf<Kind> = NetEvidence & { readonly kind: Kind };
type Who = Pick<EvidenceOf<'request-failed'>, 'container' | 'program'>;

export async function refusedPort(
  q: Inquiry,
  node: string,
  who: Who,
  { kind, address, port, holder }: FactOf<'bind-failed' | 'publish-failed'>,
): Promise<Finding> {
  const container = await q.container(node, who.container);
  const isPublish = kind === 'publish-failed';
  const inside = !isPublish && container?.HostConfig.NetworkMode !== 'host' && container;
  const place = inside ? inside.name : node;
  const said = { kind: 'port-unavailable', program: who.program ?? place, port } as const;
  const symptom = isPublish
    ? link({ kind, port }, node, 'ss -ltnp')
    : container
      ? about(container, 'logs', said)
      : link(said, node, 'ss -ltnp');
  const trial = container && { q, probe: worksProbe(container) };
  const vip = !holder && trial && (await virtualIp(trial, container, address));
  if (vip) return because(symptom, vip);
  if (!holder)
    return because(
      symptom,
      cause(
        link(
          { kind: 'foreign-address', address, place },
          node,
          inside ? `docker inspect ${place}` : 'ip address',
        ),
        trial && (await replaceValue(trial, container, address, '0.0.0.0')),
      ),
    );
  const inner =
    isPublish && container && mappingsOf(container).find(({ outer }) => outer === port)?.inner;
  const fixes =
    inner && trial
      ? await publish(trial, container, await freePort(q, node, port), inner, `${port}:${inner}`)
      : [];
  const other =
    (isPublish || holder.container !== who.container) &&
    (await q.container(node, holder.container));
  const service =
    isPublish && !other && q.model.services.find(({ ports }) => ports.includes(port))?.name;
  if (service)
    return because(
      symptom,
      cause(
        link({ kind: 'service-port-taken', service, port }, managerOf(q), 'docker service ls'),
        fixes,
      ),
    );
  const process = { kind: 'port-held-by-process', program: holder.program, place, port } as const;
  if (other)
    return because(
      symptom,
      cause(
        about(other, 'state', { kind: 'port-held-by-container', holder: other.name, port }),
        fixes,
      ),
    );
  return because(
    symptom,
    cause(inside ? about(inside, 'sockets', process) : link(process, node, 'ss -ltnp'), fixes),
  );
}

/** A server that listens on its service's name. */
async function virtualIp(trial: Trial, container: Inspected, address: string) {
  const { q } = trial;
  const service = q.model.services.find(({ record }) =>
    record.Endpoint?.VirtualIPs?.some(({ Addr }) => Addr?.startsWith(`${address}/`)),
  );
  if (!service) return undefined;
  const { name, shortName } = service;
  const fixes = Array.from(new Set([name, shortName, address]), (host) =>
    replaceValue(trial, container, host, '0.0.0.0'),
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
}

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
): Promise<Finding> {
  const fact = { kind: `network-${why}`, network } as const;
  if (why === 'not-attachable')
    return cause(
      link(fact, q.model.leader ?? node, `docker network inspect -f '{{.Attachable}}' ${network}`),
      await attachableFix(q, node, network),
    );
  const list = 'docker network ls';

  const container = await q.container(node, who.container);
  if (container?.NetworkSettings.Networks[network]?.NetworkID)
    return cause(link({ kind: 'network-replaced', network }, node, list));
  const actual = nodeNetworks(q, node).find(
    ({ Name, Labels }) => Name !== network && Labels?.['com.docker.compose.network'] === network,
  )?.Name;
  if (actual) return cause(link({ kind: 'network-prefixed', network, actual }, node, list));
  return cause(
    link(fact, node, list),
    container &&
      fixBy(
        worksProbe(container),
        node,
        commandLine(['docker', 'network', 'create', network]),
        `docker start ${container.name}`,
      ),
  );
}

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
  const fixes = await rerun({ q, probe: worksProbe(container) }, container, {
    drop: (flag) => flag === '--network',
    add: [['--network', second]],
  });
  return fixes.map((fix) => ({ ...fix, commands: [...first, ...fix.commands] }));
}

export function refusedSubnet(
  q: Inquiry,
  node: string,
  { network, subnet, overlaps }: FactOf<'subnet-refused'>,
): Finding {
  const symptom = link({ kind: 'network-not-created', network, node }, node, 'docker network ls');
  const probe = {
    node,
    command: commandLine([
      'docker',
      'network',
      'create',
      ...(subnet ? ['--subnet', subnet] : []),
      network,
    ]),
  };
  if (subnet && overlaps)
    return because(
      symptom,
      cause(
        link(
          { kind: 'subnet-overlaps', subnet, other: overlaps, node },
          node,
          `docker network inspect ${overlaps}`,
        ),
        fixBy(probe, node, `docker network rm ${overlaps}`),
      ),
    );
  const bridges = nodeNetworks(q, node).filter(({ Driver }) => Driver === 'bridge');
  const bits = ({ IPAM }: NetworkResource) => Number(IPAM.Config?.[0]?.Subnet?.split('/')[1] ?? 32);
  const largest = bridges
    .toSorted((a, b) => bits(a) - bits(b))
    .slice(0, 3)
    .map(({ Name }) => Name);
  return because(
    symptom,
    cause(
      link({ kind: 'pools-exhausted', count: bridges.length, largest }, node, 'ip route'),
      fixBy(probe, node, 'docker network prune -f'),
    ),
  );
}
